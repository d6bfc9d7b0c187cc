package labkit;

/** The kit's version number, such as {@code 1.1.0}, which the build copies from pom.xml. */
public final class KitVersion {

  private static final String NUMBER = Resources.requiredText("labkit/version.txt").strip();

  private KitVersion() {}

  public static String number() {
    return NUMBER;
  }
}
