package labkit.handout.leaks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import labkit.events.OneLine;
import labkit.files.Sha256;
import labkit.handout.leaks.UnpackedFiles.Entry;

/**
 * Decides whether a file may go to students. It looks only at the bytes, so it does not matter what
 * wrote the file, what it is called, or how deep in an archive a secret lies.
 *
 * @param phrases what gives a secret away wherever it occurs
 * @param classes tells which secret a class was compiled from, if any
 * @param suppliedJars the {@link #checksum} of each jar whose classes the course gives away
 */
public record LeakGate(
    SecretTexts texts,
    Map<Pattern, Secret> phrases,
    Function<ClassModel, Optional<Secret>> classes,
    Set<String> suppliedJars) {

  private static final int CLASS_VERSION_OFFSET = 6;

  /**
   * A reason to keep a file back.
   *
   * @param secret empty if the file cannot be searched
   */
  public record Leak(String file, Optional<Secret> secret) {

    /** Completes a sentence that begins with the file's name. */
    public String problem() {
      return secret.map(it -> "has " + it.name()).orElse("cannot be searched for secrets");
    }

    /** A clause to append to the advice to remove the file. */
    public String alternative() {
      String advice = secret.map(Secret::otherwise).orElse("use a zip or tar.gz instead");
      return advice.isEmpty() ? "" : ", or " + advice;
    }
  }

  public static String checksum(byte[] jar) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(jar));
  }

  /** The first reason why students must not get this file. */
  public Optional<Leak> inspect(String name, byte[] contents) {
    boolean isSupplied = suppliedJars.contains(checksum(contents));
    UnpackedFiles files = UnpackedFiles.of(new Entry(name, contents));
    List<String> unreadable = new ArrayList<>(files.unreadable());
    for (Entry file : files.plainFiles()) {
      Optional<Secret> secret = Optional.empty();
      if (!file.isClass()) {
        secret = findInText(file.bytes());
      } else if (!isSupplied) {
        try {
          secret = classes.apply(parse(file.bytes()));
        } catch (IllegalArgumentException _) {
          unreadable.add(file.name());
        }
      }
      if (secret.isPresent()) {
        return Optional.of(new Leak(OneLine.of(file.name()), secret));
      }
    }
    return unreadable.stream().findFirst().map(it -> new Leak(OneLine.of(it), Optional.empty()));
  }

  private Optional<Secret> findInText(byte[] bytes) {
    // Without its NULs, UTF-16 spells ASCII words just as UTF-8 does.
    String text = new String(bytes, ISO_8859_1).replace("\0", "");
    return phrases.entrySet().stream()
        .filter(phrase -> phrase.getKey().matcher(text).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .or(() -> texts.findIn(text).stream().findFirst());
  }

  /** The JDK refuses a newer JDK's class, although its names are just as readable. */
  private static ClassModel parse(byte[] bytes) {
    ByteBuffer copy = ByteBuffer.wrap(bytes.clone());
    copy.putShort(CLASS_VERSION_OFFSET, (short) ClassFile.latestMajorVersion());
    return ClassFile.of().parse(copy.array());
  }
}
