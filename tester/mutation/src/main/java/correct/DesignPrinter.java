package correct;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import labkit.simulator.Simulation;

/**
 * Prints the choices that the solution in src/test/fixtures/drawn makes for some seeds, one per
 * line. That solution must be on the class path.
 */
final class DesignPrinter {

  private DesignPrinter() {}

  /**
   * Prints the designs.
   *
   * @param arguments the seeds, such as {@code 17} or {@code 1-20}, and then the packages that have
   *     a record {@code Design}
   */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    if (!arguments[0].matches("\\d{1,9}(-\\d{1,9})?")) {
      System.err.println("expected seeds such as 17 or 1-20, but got " + arguments[0]);
      System.exit(2);
    }
    List<String> range = List.of(arguments[0].split("-", -1));
    int last = Integer.parseInt(range.getLast());
    for (int seed = Integer.parseInt(range.getFirst()); seed <= last; seed++) {
      System.setProperty(Simulation.SEED_PROPERTY, Integer.toString(seed));
      for (String lab : List.of(arguments).subList(1, arguments.length)) {
        Method drawn = Class.forName(lab + ".Design").getDeclaredMethod("drawn");
        drawn.setAccessible(true);
        print("design " + seed + ": " + lab, drawn.invoke(null));
      }
    }
  }

  private static void print(String name, Object choice) throws ReflectiveOperationException {
    switch (choice) {
      case Record group -> {
        for (RecordComponent component : group.getClass().getRecordComponents()) {
          Method accessor = component.getAccessor();
          accessor.setAccessible(true);
          print(name + "." + component.getName(), accessor.invoke(group));
        }
      }
      case Duration time -> System.out.println(name + " = " + time.toMillis() + " ms");
      default -> System.out.println(name + " = " + choice);
    }
  }
}
