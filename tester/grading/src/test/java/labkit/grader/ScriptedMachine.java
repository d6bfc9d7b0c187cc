package labkit.grader;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.engine.Program;
import labkit.engine.Reply;
import labkit.engine.ScriptedHost;
import labkit.files.FileTree;
import labkit.grader.compilation.KitClasses;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import labkit.verdict.Task;
import labkit.workers.Jit;
import org.apache.commons.lang3.function.FailableSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A scripted machine for the grader, whose script can tell submissions apart. Unless a test says
 * otherwise, everything compiles and every run passes.
 */
public final class ScriptedMachine extends ScriptedHost implements GradingMachine {

  /** The name that {@link Run#submission} has for the reference solution. */
  public static final String REFERENCE = "reference";

  // Hashing the kit would take longer than all the rest of a command. Guarded by itself.
  private static final Map<ProjectLayout, KitClasses> KITS = new HashMap<>();

  /**
   * A request that a worker has received.
   *
   * @param classes the submission's classes for one Raft
   * @param worker the worker's number, counting from 1 in the order of their starts
   * @param number how many requests that worker has received, including this one
   */
  public record Run(
      String submission, Path classes, Task task, boolean isAudit, int worker, int number) {}

  private final List<Run> runs = new CopyOnWriteArrayList<>();
  private volatile Function<Run, Reply> script = _ -> Reply.PASS;
  private volatile Predicate<String> canStart = _ -> true;
  private volatile FailableSupplier<Sandbox, IOException> tools = Sandboxes::acceptingEverything;
  private volatile @Nullable KitClasses changedKit;
  private final AtomicBoolean killsNextAudit = new AtomicBoolean();

  /** The script runs on the grader's threads. */
  public void replyWith(Function<Run, Reply> newScript) {
    script = newScript;
  }

  /** Gives these replies in turn, whatever the requests, and then keeps repeating the last. */
  public void replyInTurn(Reply... replies) {
    Queue<Reply> left = new ArrayDeque<>(List.of(replies));
    replyWith(_ -> left.size() > 1 ? left.remove() : left.element());
  }

  /** A worker is killed during its startup unless its submission's name passes this test. */
  public void startOnlyIf(Predicate<String> test) {
    canStart = test;
  }

  public void killNextAuditDuringStartup() {
    killsNextAudit.set(true);
  }

  public void useTools(FailableSupplier<Sandbox, IOException> newTools) {
    tools = newTools;
  }

  /** Acts as if someone had edited one test. The changed kit goes into a new folder. */
  public void changeTest(String test, Path folder) throws IOException {
    KitClasses kit = openKit(ProjectLayout.CURRENT);
    for (Path entry : FileTree.entries(kit.folder())) {
      Path copy = FileTree.withParents(folder.resolve(entry.getFileName()));
      if (Files.isDirectory(entry)) {
        Files.createSymbolicLink(copy, entry.toAbsolutePath());
      } else {
        Files.writeString(
            copy, Files.readString(entry).replace(" " + test + "\n", "x " + test + "\n"));
      }
    }
    changedKit =
        new KitClasses(
            kit.project(),
            kit.hash() + test,
            kit.reference(),
            folder,
            kit.adaptationsFolder(),
            kit.snapshot());
  }

  /** Every request so far. */
  public List<Run> runs() {
    return List.copyOf(runs);
  }

  @Override
  public Process startWorker(Sandbox sandbox, Program program, Jit jit) {
    return start(program.classPath(), /* isAudit= */ false);
  }

  @Override
  public Process startAudit(Sandbox sandbox, Program tests, String classPath, Path commandFile) {
    Process process = start(classPath, /* isAudit= */ true);
    if (killsNextAudit.getAndSet(false)) {
      process.destroy();
    }
    return process;
  }

  private synchronized Process start(String classPath, boolean isAudit) {
    Optional<Path> compiled =
        Stream.of(classPath.split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> entry.endsWith("classes/own") || entry.endsWith("classes/given"))
            .findFirst();
    String submission =
        compiled.map(it -> it.getName(it.getNameCount() - 3).toString()).orElse(REFERENCE);
    Path classes = compiled.orElse(Path.of(REFERENCE));
    int worker = startedWorkers() + 1;
    Process process =
        startScripted(
            List.of(),
            (task, number) -> {
              Run run = new Run(submission, classes, task, isAudit, worker, number);
              runs.add(run);
              return script.apply(run);
            });
    if (!canStart.test(submission)) {
      process.destroy();
    }
    return process;
  }

  @Override
  public KitClasses openKit(ProjectLayout project) throws IOException {
    KitClasses changed = changedKit;
    if (changed != null) {
      return changed;
    }
    synchronized (KITS) {
      KitClasses kit = KITS.containsKey(project) ? KITS.get(project) : KitClasses.open(project);
      KITS.put(project, kit);
      return kit;
    }
  }

  @Override
  public Sandbox openToolSandbox(Isolation isolation) throws IOException {
    return tools.get();
  }
}
