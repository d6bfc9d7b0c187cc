package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import simulated.Styles;
import simulated.Threads.Code;
import simulated.races.FirstUse;
import simulated.races.OrderedHandles;
import simulated.races.OrderedJdkObjects;
import simulated.races.OrderedLocks;
import simulated.races.OrderedMaps;
import simulated.races.OrderedQueues;
import simulated.races.OrderedThreads;
import simulated.races.OrderedVariables;
import simulated.races.RacyCollections;
import simulated.races.RacyEdges;
import simulated.races.RacyFields;
import simulated.races.RacyJdkObjects;
import simulated.races.RacyObjects;
import simulated.races.StaticFields;

/** Finds and runs the small programs in {@code simulated.races}. */
final class Programs {

  static final List<Class<?>> RACY =
      List.of(
          RacyFields.class,
          RacyCollections.class,
          RacyObjects.class,
          RacyJdkObjects.class,
          RacyEdges.class);
  static final List<Class<?>> ORDERED =
      List.of(
          OrderedLocks.class,
          OrderedVariables.class,
          OrderedQueues.class,
          OrderedThreads.class,
          OrderedMaps.class,
          OrderedHandles.class,
          OrderedJdkObjects.class);

  static {
    Simulation.prepare(
        Stream.of(List.of(Styles.class, StaticFields.class, FirstUse.class), RACY, ORDERED)
            .flatMap(List::stream)
            .map(Class::getName)
            .toArray(String[]::new));
  }

  /**
   * One program.
   *
   * @param row its key in the map that the method returns; empty if the method is the program
   */
  record Program(Method method, String row) {

    /** Runs the program, and asserts that it does not fail. */
    Simulation.Outcome run(long seed) {
      Simulation.Outcome outcome =
          Simulation.run(
              seed,
              SimulationOptions.DEFAULT,
              () -> {
                if (call(method).get(row) instanceof Code code) {
                  code.run();
                }
              });
      assertThat(outcome.failure()).as("%s, seed %d", this, seed).isNull();
      return outcome;
    }

    @Override
    public String toString() {
      return method.getDeclaringClass().getSimpleName() + "." + method.getName() + " " + row;
    }
  }

  private Programs() {}

  /** Only makes sure that this class's initializer has run. */
  static void prepare() {}

  /** The programs in these classes, in a fixed order. */
  static List<Program> of(List<Class<?>> classes) {
    return classes.stream()
        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
        .flatMap(method -> rows(method).map(row -> new Program(method, row)))
        .sorted(Comparator.comparing(Program::toString))
        .toList();
  }

  private static Stream<String> rows(Method method) {
    return method.getReturnType() == Map.class
        ? call(method).keySet().stream().map(String::valueOf)
        : Stream.of("");
  }

  /** Calls a method on a new instance, and returns its map of programs, if any. */
  private static Map<?, ?> call(Method method) {
    try {
      Object result = method.invoke(method.getDeclaringClass().getConstructor().newInstance());
      return result instanceof Map<?, ?> table ? table : Map.of();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(method.getName(), e);
    }
  }
}
