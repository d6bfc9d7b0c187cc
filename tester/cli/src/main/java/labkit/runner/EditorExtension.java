package labkit.runner;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.EditorClassLoader;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.execution.RunEvidence;
import labkit.execution.TestFinder;
import labkit.execution.TestMethod;
import labkit.runner.EditorVariables.Mode;
import labkit.runner.RunList.Run;
import labkit.simulator.Simulation;
import labkit.usercode.Standalone;
import labkit.verdict.TaskResult;
import labkit.workers.InProcessWorker;
import labkit.workers.Worker;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/**
 * Simulates the tests that an editor or Maven runs in a handout, and prints the report that make
 * would. JUnit only chooses the tests and shows their results. The handout's build/editor.args
 * turns this extension on, and in real time it only refuses options and reports undecided runs.
 */
public final class EditorExtension implements BeforeAllCallback, InvocationInterceptor {

  /** Fixed, so that debugging a test repeats the run that has just failed. */
  private static final String DEFAULT_SEED = "1";

  private static final InProcessWorker WORKER = new InProcessWorker();

  /** A failure whose report has been printed. */
  static final class ReportedFailure extends AssertionError {

    ReportedFailure(String message) {
      super(message);
      setStackTrace(new StackTraceElement[0]); // this thread has only waited for the simulation
    }
  }

  /** A test, and the lab whose make target runs it. */
  private record Located(Lab lab, TestMethod test) {

    boolean isExploration() {
      return Lab.isScriptClass(lab.testClass()) && TestName.of(test.name()).isExploration();
    }

    Flags flags(Map<String, String> variables) {
      List<String> arguments = new ArrayList<>(List.of(lab.testClass(), "-target", lab.name()));
      arguments.add(isExploration() ? "-explore" : "-sim");
      Map<String, String> values = new HashMap<>(variables);
      if (!isExploration()) { // it chooses its own seeds
        values.putIfAbsent(Variable.SEED.name(), DEFAULT_SEED);
      }
      return Flags.parse(values, arguments, Launch.DIRECT);
    }
  }

  /** Lets the simulator initialize the classes, before JUnit creates an instance of the test. */
  @Override
  public void beforeAll(ExtensionContext context) throws IOException, Worker.RefusedException {
    Map<String, String> variables = isInHandout() ? variables() : Map.of();
    Class<?> type = context.getRequiredTestClass();
    for (Method method :
        ReflectionSupport.findMethods(type, _ -> true, HierarchyTraversalMode.TOP_DOWN)) {
      Optional<Located> found = locate(type, method);
      if (found.isPresent()) {
        // An exploration would refuse a seed that is meant for the class's other tests.
        Located test = found.get();
        WORKER.load(test.flags(test.isExploration() ? Map.of() : variables).workerSetup());
        return;
      }
    }
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    Optional<Located> simulated = simulated(context);
    if (simulated.isEmpty()) {
      runWithJUnit(invocation);
      return;
    }
    invocation.skip();
    if (simulated.get().isExploration()
        && JUnitSelection.includesAllOf(context.getRequiredTestClass())) {
      skipExploration(simulated.get());
    } else {
      simulate(simulated.get());
    }
  }

  private static void runWithJUnit(Invocation<Void> invocation) throws Throwable {
    try {
      invocation.proceed();
    } catch (TestAbortedException aborted) {
      Optional<String> why = RunEvidence.collect().undecidedCheck().filter(_ -> isInHandout());
      if (why.isPresent()) {
        throw undecided(why.get());
      }
      throw aborted;
    }
  }

  /** Running a whole class or project should be quick, and an exploration can take minutes. */
  private static void skipExploration(Located located) {
    String reason = "select it by name, or run make explore " + located.lab.name();
    System.out.printf("--- SKIP: %s (%s)%n", located.test.name(), reason);
    throw new TestAbortedException("an exploration is slow; " + reason);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    interceptTestMethod(invocation, call, context);
  }

  /** The simulation calls the lifecycle methods itself, on its own instance of the test. */
  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    if (simulated(context).isPresent()) {
      invocation.skip();
    } else {
      invocation.proceed();
    }
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    interceptBeforeEachMethod(invocation, call, context);
  }

  private static Optional<Located> simulated(ExtensionContext context) throws IOException {
    return locate(context.getRequiredTestClass(), context.getRequiredTestMethod())
        .filter(it -> it.test.whyNotSimulated().isEmpty());
  }

  /** Empty if this JVM does not simulate, or if no lab has the test. */
  private static Optional<Located> locate(Class<?> type, Method method) throws IOException {
    if (!isInHandout() || !Simulation.isAvailable()) {
      return Optional.empty();
    }
    List<Lab> labs = Lab.all(ProjectLayout.CURRENT);
    boolean isExploration =
        Lab.isScriptClass(type.getName()) && TestName.of(method.getName()).isExploration();
    return Stream.concat(
            labs.stream().filter(_ -> !isExploration),
            labs.stream().flatMap(lab -> lab.withScriptTestClass().stream()))
        // A torture target also includes the tests of the labs below it.
        .sorted(Comparator.comparing(lab -> !type.getName().startsWith(lab.testPackage() + ".")))
        .flatMap(lab ->
            ReflectionSupport.tryToLoadClass(lab.testClass())
                .toOptional()
                .flatMap(root -> TestFinder.findByMethod(type, method, root))
                .map(test -> new Located(lab, test))
                .stream())
        .findFirst();
  }

  /** Whether this JVM runs a handout's tests, rather than a project that uses the simulator. */
  private static boolean isInHandout() {
    return System.getProperty(EditorClassLoader.SOLUTION_PROPERTY) != null && !Standalone.isOn();
  }

  private static Map<String, String> variables() {
    return EditorVariables.ofThisJvm()
        .honored(Simulation.isAvailable() ? Mode.SIMULATED : Mode.REAL_TIME);
  }

  /** JUnit has no such result, and Maven would take an aborted test for a success. */
  private static ReportedFailure undecided(String why) {
    return new ReportedFailure("undecided, which does not mean that your code is wrong: " + why);
  }

  private static void simulate(Located located)
      throws Worker.RefusedException, InterruptedException {
    Flags flags = located.flags(variables());
    List<TestMethod> tests = List.of(located.test);
    Run run = new Run(located.test.name(), flags.explore ? 1 : flags.seed);
    Reporter reporter =
        Reporter.of(flags, new Console(System.out, flags.packageName(), Console.Format.TEXT));
    TaskResult result;
    synchronized (WORKER) { // JUnit may run tests in parallel
      WORKER.load(flags.workerSetup());
      reporter.commandStarted(new Suite(flags.testClass, tests, tests, List.of()));
      reporter.runStarted(run);
      result =
          WORKER.run(
              new Requests(flags, tests).of(flags.workers().program(), run).task(), reporter);
      reporter.runEnded(run, result);
    }
    switch (result.kind()) {
      case PASSED -> {}
      case SKIPPED -> throw new TestAbortedException(result.skipReason());
      case UNDECIDED -> throw undecided(result.whyUndecided().orElseThrow());
      case FAILED, WORKER_EXITED -> throw new ReportedFailure(result.requireFailure().reason());
    }
  }
}
