package labkit;

/**
 * The kit's version number, such as {@code 2.0.1}, which the build copies from pom.xml. A patch
 * release only fixes bugs and unfair tests, so the first two numbers identify the tests.
 */
public final class KitVersion {

  private static final String NUMBER = Resources.requiredText("labkit/version.txt").strip();

  private KitVersion() {}

  public static String number() {
    return NUMBER;
  }

  /** The first version that had this kit's tests, such as {@code 2.0.0}. */
  public static String ofTests() {
    return testsOf(NUMBER);
  }

  /** The same for any version. */
  public static String testsOf(String version) {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1.0");
  }
}
