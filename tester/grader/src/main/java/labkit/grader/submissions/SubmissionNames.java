package labkit.grader.submissions;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Sha256;

/** Checks the names of submissions and of the files in them. */
final class SubmissionNames {

  private static final Pattern PLAIN_ID =
      Pattern.compile("[A-Za-z0-9_](?:[A-Za-z0-9._+@,-]{0,98}[A-Za-z0-9_+@,-])?");

  /** Files of the grading are in the same folder as the folders of submissions. */
  private static final Pattern LIKE_OURS =
      Pattern.compile(".*\\.(?:csv|html|json|jsonl|log|tmp)", Pattern.CASE_INSENSITIVE);

  private static final Pattern NOT_IN_IDS = Pattern.compile("[^A-Za-z0-9_]+");
  private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);
  private static final int PATH_CHARACTERS = 1_000;
  private static final int SHOWN_CHARACTERS = 80;
  private static final int SHOWN_NAMES = 5;
  private static final int ID_CHARACTERS = 40;
  private static final int HASH_CHARACTERS = 8;

  private SubmissionNames() {}

  /**
   * A name that is safe for a folder, in Latin letters. A name that has to be changed gets a part
   * of its hash, so that different names stay different.
   */
  static String id(String name) {
    return isPlain(name) ? name : latin(name) + "-" + hash(name);
  }

  /** The id of a student whose number is unique in the class. */
  static String id(String name, String number) {
    String id = latin(name) + "_" + number;
    return isPlain(id) ? id : latin(name) + "-" + hash(name + number);
  }

  /** An id that no other student has, if two would have the same. */
  static String distinctId(String id, String key) {
    return id + "-" + hash(key);
  }

  /**
   * The ids that earlier versions of the grader gave to a file or folder of this name: the second
   * one if the locale had no UTF-8.
   */
  static List<String> earlierIds(String name) {
    StringBuilder unreadable = new StringBuilder();
    name.codePoints()
        .forEach(c -> {
          int bytes = Character.toString(c).getBytes(StandardCharsets.UTF_8).length;
          unreadable.append(bytes == 1 ? Character.toString(c) : "\uFFFD".repeat(bytes));
        });
    return Stream.of(name, unreadable.toString())
        .map(SubmissionNames::earlierId)
        .distinct()
        .toList();
  }

  private static String earlierId(String name) {
    return isPlain(name) ? name : cut(NOT_IN_IDS.matcher(name).replaceAll("_")) + "-" + hash(name);
  }

  private static boolean isPlain(String name) {
    return PLAIN_ID.matcher(name).matches() && !LIKE_OURS.matcher(name).matches();
  }

  private static String latin(String name) {
    String latin = NOT_IN_IDS.matcher(LatinLetters.of(name)).replaceAll("_");
    String id = cut(latin.replaceAll("^_+|_+$", ""));
    return id.isEmpty() ? "student" : id;
  }

  private static String cut(String id) {
    return id.substring(0, Math.min(id.length(), ID_CHARACTERS));
  }

  private static String hash(String name) {
    return new Sha256().add(name).hex().substring(0, HASH_CHARACTERS);
  }

  /** A path in an archive without needless parts. It must be valid and not lead out of it. */
  static String normalized(String path) throws SubmissionRejectedException {
    if (path.isBlank() || path.codePoints().anyMatch(Character::isISOControl)) {
      throw new SubmissionRejectedException("contains an invalid file name: " + quoted(path));
    }
    if (path.length() > PATH_CHARACTERS) {
      throw new SubmissionRejectedException(
          "contains a path of more than %d characters: %s"
              .formatted(PATH_CHARACTERS, quoted(path)));
    }
    if (path.startsWith("/") || path.indexOf('\\') >= 0 || DRIVE.matcher(path).matches()) {
      throw new SubmissionRejectedException(
          "contains an absolute path or a path with a backslash: "
              + quoted(path)
              + "; create the archive with relative paths that use /");
    }
    List<String> parts = new ArrayList<>(List.of(path.split("/")));
    parts.removeIf(part -> part.isEmpty() || part.equals("."));
    if (parts.contains("..")) {
      throw new SubmissionRejectedException(
          "contains a path that leads outside the archive: " + quoted(path));
    }
    return String.join("/", parts);
  }

  /** Whether a file belongs to an editor, the system or version control. */
  static boolean isHidden(String path) {
    return Stream.of(path.split("/"))
        .anyMatch(part -> part.startsWith(".") || part.equals("__MACOSX"));
  }

  /** Quotes the first few names for a message. */
  static String quoted(Stream<String> names) {
    return names.limit(SHOWN_NAMES).map(SubmissionNames::quoted).collect(Collectors.joining(", "));
  }

  /** Quotes a name for a message: in one line, without control characters, and not too long. */
  static String quoted(String name) {
    StringBuilder line = new StringBuilder("\"");
    name.codePoints()
        .limit(SHOWN_CHARACTERS)
        .forEach(c -> {
          int type = Character.getType(c);
          boolean isShown =
              type != Character.CONTROL && type != Character.FORMAT && type != Character.SURROGATE;
          line.append(isShown ? Character.toString(c) : "\\u%04x".formatted(c));
        });
    return line.append(name.length() > SHOWN_CHARACTERS ? "...\"" : "\"").toString();
  }
}
