package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.StandingStill;
import fixtures.SwallowedTasks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import labkit.cluster.Outcome;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exceptions that executors and futures would swallow are reported. */
class TaskInstrumenterTest {

  private final ClassLoader loader = new InstrumentingLoader();

  static String[] waysToSubmit() {
    return """
    submittedRunnable submittedCallable delayed async chained futureTask invokedAll byReference
    byUnboundReference poolSubclass forked adapted executedByScheduler
    """
        .split("\\s+");
  }

  @ParameterizedTest
  @MethodSource("waysToSubmit")
  void reportsExceptionHiddenInFuture(String way) {
    assertThat(failsAfter(way).output().lines())
        .singleElement()
        .asString()
        .matches("note: fixtures\\.SwallowedTasks\\$Bug: oops in .*SwallowedTasks\\.java:\\d+.*");
  }

  @Test
  void saysThatPeriodicTaskHasStopped() {
    String once = adviceIn(failsAfter("submittedRunnable").output());
    String repeated = failsAfter("repeated").output();

    assertThat(repeated).startsWith("note: ").contains("oops");
    assertThat(adviceIn(repeated)).isNotBlank().isNotEqualTo(once);
  }

  @ParameterizedTest
  @ValueSource(strings = {"silentThread", "silentVirtualThread", "silentGroup", "silentByDefault"})
  void failsDespiteCustomExceptionHandler(String way) {
    assertThat(Outcome.of(() -> call(way)).message()).isEqualTo("oops");
  }

  @Test
  void keepsLineNumbersOfRejectedTask() {
    Throwable refused = Outcome.of(() -> call("toAClosedPool")).failure().orElseThrow();
    assertThat(refused.getStackTrace())
        .filteredOn(frame -> frame.getClassName().equals(SwallowedTasks.class.getName()))
        .hasSize(2)
        .allMatch(frame -> frame.getLineNumber() > 1);
  }

  @Test
  void groupsSimilarExceptions() {
    Outcome outcome =
        Outcome.of(() -> {
          call("async");
          call("async");
          throw new AssertionError("failed");
        });
    assertThat(outcome.output().lines()).singleElement().asString().matches(".*\\(and .*\\)");
  }

  @Test
  void hiddenExceptionAloneDoesNotFailTest() {
    Outcome outcome = Outcome.of(() -> call("async"));
    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.output()).isEmpty();
  }

  @Test
  void skipsClassesThatSubmitNoTasks() {
    assertThat(rewritten(StandingStill.class.getName())).isEmpty();
  }

  // ---- Helpers

  /** The advice at the end of a note, which depends on whether the task is periodic. */
  private static String adviceIn(String note) {
    return StringUtils.substringAfterLast(note, "future");
  }

  private Outcome failsAfter(String way) {
    Outcome outcome =
        Outcome.of(() -> {
          call(way);
          throw new AssertionError("failed");
        });
    assertThat(outcome.message()).isEqualTo("failed");
    return outcome;
  }

  private void call(String way) throws Throwable {
    try {
      loader.loadClass(SwallowedTasks.class.getName()).getMethod(way).invoke(null);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static Optional<byte[]> rewritten(String name) {
    return TaskInstrumenter.instrument(ClassFile.of(), bytes(name));
  }

  private static byte[] bytes(String name) {
    String file = "/" + name.replace('.', '/') + ".class";
    try (InputStream in = TaskInstrumenterTest.class.getResourceAsStream(file)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Loads the fixture's classes instrumented as a solution's would be. */
  private static final class InstrumentingLoader extends ClassLoader {

    InstrumentingLoader() {
      super(TaskInstrumenterTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(SwallowedTasks.class.getName())) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      byte[] bytes = rewritten(name).orElseGet(() -> bytes(name));
      return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
    }
  }
}
