package labkit.files;

/**
 * Expands a leading tilde, which shells leave alone in {@code --out=~/a}, and some in {@code
 * OUT=~/a}.
 */
public final class HomeFolder {

  private HomeFolder() {}

  /** Like a shell, this prefers {@code HOME} to the account's home folder. */
  public static String expand(String path) {
    return path.equals("~") || path.startsWith("~/")
        ? System.getenv().getOrDefault("HOME", System.getProperty("user.home")) + path.substring(1)
        : path;
  }
}
