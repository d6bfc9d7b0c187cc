package simulated;

import java.util.List;

/** The names of a lambda's class, as a library sees them. */
public final class LambdaNames {

  private LambdaNames() {}

  public static List<String> all() {
    Runnable lambda = () -> {};
    Class<?> type = lambda.getClass();
    String text = lambda.toString();
    return List.of(
        type.getName(),
        type.getTypeName(),
        "simulated." + type.getSimpleName(),
        text.substring(0, text.indexOf('@')));
  }
}
