package labkit.engine;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.engine.Outcome.Ending;
import labkit.engine.Pool.Job;
import labkit.engine.RunRequest.Check;
import labkit.engine.WorkerJvm.Role;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.workers.Jit;
import labkit.workers.Worker;
import labkit.workers.Worker.NotStartedException;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one thread's runs. It keeps a warm worker from run to run, and a second one for determinism
 * checks if memory allows. Workers and sandboxes are started only when they are needed.
 *
 * <p>One thread makes the runs. Any thread may call {@link #stop}, {@link #interrupt} and the
 * methods that describe the current run.
 */
public final class Runner implements Closeable {

  /** What the runners of a {@link Pool} can ask of it. */
  interface Team {
    Team NONE = new Team() {};

    /** Throws a {@link Pool.RetiredException} if memory is short and this thread may go. */
    default void retireIfSurplus(Runner runner) {}

    /** Has an idle thread run this job. */
    default void offer(Job job) {}
  }

  private final Machine machine;
  private final MemoryBudget memory;
  private final List<Sandbox> sandboxes = new CopyOnWriteArrayList<>();
  private final IOSupplier<Sandbox> tools;
  private final Slot main;
  private final Slot second;

  /** For a worker that serves only once. It shares the sandbox of the tools. */
  private final Slot temporary;

  private Starter starter;
  private Team team = Team.NONE;
  private InitializerOrders orders = new InitializerOrders();
  private Optional<String> control = Optional.empty();
  private Runnable guard = () -> {};
  private volatile boolean isSlow;

  public Runner(Machine machine, MemoryBudget memory, Isolation isolation) {
    this.machine = machine;
    this.memory = memory;
    starter = machine::startWorker;
    tools = lazily(() -> machine.openToolSandbox(isolation));
    main = newSlot(lazily(() -> Sandbox.open(isolation)));
    second = newSlot(lazily(() -> Sandbox.open(isolation)));
    temporary = newSlot(tools);
    memory.add(this);
  }

  /** For a command that runs the user's own code, one test at a time. */
  public static Runner alone(Machine machine) {
    MemoryBudget memory = MemoryBudget.forOwnCode(machine.memoryMb(), Role.SWEEP.heapMb());
    return new Runner(machine, memory, Isolation.NONE);
  }

  private Slot newSlot(IOSupplier<Sandbox> sandbox) {
    return new Slot(machine, sandbox, (box, program, jit) -> starter.start(box, program, jit));
  }

  private IOSupplier<Sandbox> lazily(IOSupplier<Sandbox> open) {
    AtomicReference<@Nullable Sandbox> opened = new AtomicReference<>();
    return () -> {
      Sandbox sandbox = opened.get();
      if (sandbox == null) {
        sandbox = open.get();
        opened.set(sandbox);
        sandboxes.add(sandbox);
      }
      return sandbox;
    };
  }

  // ---- Settings

  /** Blames a solution for a dead worker only if the code on this class path survives the run. */
  public Runner controlledBy(String classPath) {
    control = Optional.of(classPath);
    return this;
  }

  /** The guard is called after each run, and throws if the outcome must not count. */
  public Runner guardedBy(Runnable newGuard) {
    guard = newGuard;
    return this;
  }

  public Runner startingWith(Starter newStarter) {
    starter = newStarter;
    return this;
  }

  void join(Team newTeam) {
    team = newTeam;
  }

  /** The JIT settings for the runs that follow. A worker that optimizes less is replaced. */
  public void compileWith(Jit jit) {
    main.compileWith(jit);
  }

  /** Spares the runners of one solution from each finding the same orders. */
  public void share(InitializerOrders sharedOrders) {
    orders = sharedOrders;
  }

  // ---- Before the runs

  /** Lets a worker's JVM boot while the program is still being compiled. */
  public void boot(Program program) {
    main.boot(program, starter);
  }

  /** The program's tests, in run order. */
  public List<TestMethod> tests(Program program, Worker.Listener listener)
      throws NotStartedException {
    return main.ensureStarted(program, listener).tests();
  }

  /** The sandbox for compiling and verifying. */
  public Sandbox sandbox() throws IOException {
    return tools.get();
  }

  // ---- Runs

  /**
   * Makes a run that counts. If it can be repeated unnoticed, the {@link CrashPolicy} applies.
   *
   * @throws CancellationException after {@link #stop}; the run then has no outcome
   * @throws InconclusiveException if the machine may have caused a crash
   * @throws MachineException if no worker can start
   */
  public Outcome run(RunRequest request, Worker.Listener listener) {
    try {
      Outcome outcome =
          request.program().isRepeatable()
              ? runRepeatably(request, listener)
              : runOnce(request, listener);
      return needsCheck(request, outcome) ? checkDeterminism(request, outcome) : outcome;
    } finally {
      checkGuard();
    }
  }

  /** Makes one attempt, for a run that only explains another, or whose crash is expected. */
  public Outcome runOnce(RunRequest request, Worker.Listener listener) {
    load(main, request.program());
    return main.attempt(request, List.of(listener));
  }

  /** The same in a worker of its own, which this starts. */
  public Outcome runInNewWorker(RunRequest request, Starter via) {
    try {
      temporary.boot(request.program(), via);
      return temporary.attempt(request, List.of(Worker.Listener.NONE));
    } finally {
      temporary.discard();
      checkGuard();
    }
  }

  private Outcome runRepeatably(RunRequest request, Worker.Listener listener) {
    team.retireIfSurplus(this);
    Outcome outcome = policyFor(main, listener).run(request);
    if (main.wasFresh()) { // after one run, its order is still a fresh JVM's
      main.worker().ifPresent(it -> orders.of(request.program(), it::initializerOrder));
    }
    return outcome;
  }

  private CrashPolicy policyFor(Slot slot, Worker.Listener listener) {
    return new CrashPolicy(machine, memory, control, slot, it -> attempt(slot, it, listener));
  }

  /** One attempt, which idle threads may help with, and which the memory budget follows. */
  private Outcome attempt(Slot slot, RunRequest request, Worker.Listener listener) {
    load(slot, request.program());
    // Another's code is not trusted to make a run for an exploration.
    Consumer<Job> recruit = memory.isOwnCode() ? team::offer : _ -> {};
    try (SharedExploration shared =
        new SharedExploration(
            request, run -> slot.worker().ifPresent(it -> it.offer(run)), recruit)) {
      Outcome outcome = slot.attempt(request, List.of(new MemoryWatch(slot), shared, listener));
      slot.worker().map(Worker::heapMb).ifPresent(memory::onHeapSize);
      if (outcome.ending() == Ending.OUT_OF_MEMORY) { // it may have died before reporting that
        memory.onHeapSize(request.program().jvm().heapMb());
      } else if (CrashPolicy.wasEndedBySystem(outcome, memory)) {
        memory.onKilled();
        team.retireIfSurplus(this);
      }
      Duration cpu = outcome.cpu().plus(shared.helpersCpuTime());
      return new Outcome(outcome.result(), outcome.ending(), cpu);
    } finally {
      isSlow = false;
    }
  }

  private final class MemoryWatch implements Worker.Listener {
    private final Slot slot;

    MemoryWatch(Slot slot) {
      this.slot = slot;
    }

    /** Gives up a run only if the workers use too much right now. */
    @Override
    public void stillRunning(String activity) {
      slot.worker().map(Worker::heapMb).ifPresent(memory::onHeapSize);
      if (memory.isExceeded()) {
        team.retireIfSurplus(Runner.this);
      }
    }

    @Override
    public void slowRun(Worker.SlowRun run) {
      isSlow = true;
    }
  }

  /** Makes runs for another thread's exploration, until few are left or one ends the worker. */
  void help(SharedExploration exploration) {
    for (var next = exploration.claim(); next.isPresent(); next = exploration.claim()) {
      Outcome outcome = runOnce(next.get(), exploration);
      exploration.addHelpersCpuTime(outcome.cpu());
      if (outcome.isCrash()) {
        exploration.close(); // the owner will probably get no further either
      }
    }
  }

  /** Booting a JVM to find the order takes far less time than warming up a new worker would. */
  private void load(Slot slot, Program program) {
    if (slot.isWarmForOther(program) && !memory.fitsOnlyOneWorker()) {
      slot.switchOrDiscard(program, orders.of(program, () -> findOrder(program)));
    }
  }

  /** The JVM stays for later determinism checks if there is room, which saves them a start. */
  private List<String> findOrder(Program program) {
    boolean hasRoom = second.worker().isEmpty() && memory.fitsTwoWorkersPerThread();
    Slot slot = hasRoom ? second : temporary;
    List<String> order = List.of();
    try {
      order = slot.ensureStarted(program, Worker.Listener.NONE).initializerOrder();
    } catch (NotStartedException _) {
      // The run will start another worker, which reports the problem.
    } finally {
      if (!hasRoom || order.isEmpty()) {
        slot.discard();
      }
    }
    return order;
  }

  // ---- Determinism

  private static boolean needsCheck(RunRequest request, Outcome outcome) {
    boolean isVerdict = outcome.result().isFailure() || !request.task().search().isPartial();
    return request.check() == Check.DETERMINISM
        && isVerdict
        && !outcome.isCrash()
        && outcome.result().hash() != null;
  }

  /**
   * A second process catches external inputs, such as a file's timestamp, that stay the same for
   * two runs in one process.
   */
  private Outcome checkDeterminism(RunRequest request, Outcome first) {
    Program program = request.program();
    Program repeated = program.with(program.setup().forDeterminismCheck());
    BiPredicate<Outcome, Outcome> agree =
        repeated.equals(program)
            ? Outcome::agreesWith
            : (a, b) -> Objects.equals(a.result().hash(), b.result().hash());
    boolean wasFresh = main.wasFresh();
    Slot slot = memory.fitsOnlyOneWorker() ? main : second;
    if (memory.fitsOnlyOneWorker()) {
      main.discard(); // so that the second run gets a fresh process
    }
    CrashPolicy policy = policyFor(slot, Worker.Listener.NONE);
    Outcome other = policy.run(request.with(repeated));
    // Two fresh workers agree even if state leaks from one run into the next.
    if (wasFresh && slot.wasFresh() && agree.test(first, other)) {
      other = policy.run(request.with(repeated));
    }
    if (!memory.fitsTwoWorkersPerThread()) {
      second.discard();
    }
    // A crash says nothing against a run that has just finished with the same seed.
    return agree.test(first, other) || other.isCrash() ? first : notDeterministic(first);
  }

  private static Outcome notDeterministic(Outcome run) {
    Failure failure =
        Failure.of(
            Failure.Kind.ASSERTION,
            "not deterministic: the same seed produced a different run in a second"
                + " process; check whether the code reads an external value, such as a system"
                + " property or a file's timestamp");
    return new Outcome(run.result().failedWith(failure), Ending.NOT_DETERMINISTIC, run.cpu());
  }

  // ---- The current run

  /** How far the running exploration has got; empty for any other run. */
  public Optional<String> activity() {
    return main.worker().map(Worker::activity).filter(it -> !it.isEmpty());
  }

  /** The same as a number from 0 to 1. */
  public double shareDone() {
    return main.worker().map(Worker::shareDone).orElse(0.0);
  }

  /** Whether the run has used far more CPU time than it should. */
  boolean isSlow() {
    return isSlow;
  }

  Stream<Worker> workers() {
    return slots().flatMap(slot -> slot.worker().stream());
  }

  private Stream<Slot> slots() {
    return Stream.of(main, second, temporary);
  }

  // ---- Ending

  void checkGuard() {
    guard.run();
  }

  /** Asks the running test to stop and report its state; returns whether there is a worker. */
  public boolean interrupt(Failure reason, boolean wantsThreadDump) {
    Optional<Worker> running = main.worker();
    running.ifPresent(it -> it.stop(reason, wantsThreadDump));
    return running.isPresent();
  }

  /** Ends the main worker. The next run starts another. */
  public void discardWorker() {
    main.discard();
  }

  /** Cancels the current run and all later ones. */
  public void stop() {
    slots().forEach(Slot::stop);
  }

  @Override
  public void close() throws IOException {
    stop();
    memory.remove(this);
    for (Sandbox sandbox : sandboxes) {
      sandbox.close();
    }
  }
}
