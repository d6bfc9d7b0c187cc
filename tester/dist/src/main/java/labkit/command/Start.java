package labkit.command;

/**
 * The main class of kit.jar. It is compiled for Java 8, so that an older JVM can run it and name
 * the problem. Otherwise the user would read about class file versions.
 */
public final class Start {

  private static final int EXIT_USAGE = 2;
  private static final int REQUIRED_RELEASE = 25;

  private Start() {}

  public static void main(String[] arguments) throws Exception {
    String version = System.getProperty("java.specification.version", "");
    String release = version.startsWith("1.") ? version.substring(2) : version;
    if (Integer.parseInt(release) < REQUIRED_RELEASE) {
      System.err.println(
          "You are running Java "
              + release
              + ", but the labs need JDK "
              + REQUIRED_RELEASE
              + ". Install it (for example, from adoptium.net) and run ./lab, which will find it.");
      System.exit(EXIT_USAGE);
    }
    Class.forName("labkit.command.LabCommand")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }
}
