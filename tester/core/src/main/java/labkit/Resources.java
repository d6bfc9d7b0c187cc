package labkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/**
 * Reads files from the class path. A name has no leading slash: {@code labkit/version.txt}.
 *
 * <p>It uses no library, because the simulator of {@code @SimulatedTest} has none.
 */
public final class Resources {

  private Resources() {}

  /** Empty if there is no such file. */
  public static Optional<byte[]> bytes(String name) {
    try (InputStream in = Resources.class.getClassLoader().getResourceAsStream(name)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Like {@link #bytes}, for text that the kit has written. A course's own is a {@link TextFile}.
   */
  public static Optional<String> text(String name) {
    return bytes(name).map(bytes -> new String(bytes, UTF_8));
  }

  /** The text of a file without which the kit is incomplete. */
  public static String requiredText(String name) {
    return text(name).orElseThrow(() -> new IllegalStateException("the kit has no " + name));
  }

  /** The same for a name that is relative to the package of the class that owns the file. */
  public static String text(Class<?> owner, String name) {
    return requiredText(owner.getPackageName().replace('.', '/') + "/" + name);
  }

  public static Properties properties(Class<?> owner, String name) {
    Properties properties = new Properties();
    try {
      properties.load(Reader.of(text(owner, name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties;
  }
}
