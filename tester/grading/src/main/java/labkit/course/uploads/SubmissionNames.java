package labkit.course.uploads;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.files.Sha256;
import labkit.grader.grades.Facts;
import labkit.grader.submissions.FileNames;
import org.apache.commons.lang3.StringUtils;

/** Derives safe submission ids, and validates the paths inside a submission. */
public final class SubmissionNames {

  private static final Pattern VALID_ID =
      Pattern.compile("[A-Za-z0-9_](?:[A-Za-z0-9._+@,-]{0,98}[A-Za-z0-9_+@,-])?");

  /** Matches the grader's own files, which sit next to the result folders named after the ids. */
  private static final Pattern RESERVED_NAME =
      Pattern.compile(
          ".*\\.(?:csv|html|json|jsonl|log|tmp)|" + Pattern.quote(Facts.FOLDER),
          Pattern.CASE_INSENSITIVE);

  private static final Pattern UNSAFE_CHARACTERS = Pattern.compile("[^A-Za-z0-9_]+");
  private static final Pattern WINDOWS_DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);
  static final int MAX_PATH_LENGTH = 1_000;
  private static final int MAX_NAME_PART_LENGTH = 40;
  private static final int HASH_LENGTH = 8;

  private static final Map<Integer, String> LATIN_BY_CODE_POINT = new HashMap<>();

  static {
    spell("ßæœøłđðþıħ", "ss ae oe o l d d th i h");
    spell("абвгдежзиклмнопрст", "a b v g d e zh z i k l m n o p r s t");
    spell("уфхцчшщыэюяієґђћџљњј", "u f kh ts ch sh shch y e yu ya i ye g dj c dz lj nj j");
    spell("αβγδεζηθικλμ", "a v g d e z i th i k l m");
    spell("νξοπρσςτυφχψω", "n x o p r s s t y f ch ps o");
  }

  private SubmissionNames() {}

  /**
   * An ASCII id that is safe as a folder name. If the name has to be changed, the id gets a hash
   * suffix so that different names stay distinct.
   */
  public static String id(String name) {
    return isValidId(name) ? name : asciiId(name) + "-" + hash(name);
  }

  /** The id of a student who has a unique number, such as a user ID. */
  public static String id(String name, String number) {
    String id = asciiId(name) + "_" + number;
    return isValidId(id) ? id : asciiId(name) + "-" + hash(name + number);
  }

  /** Disambiguates an id that two students would otherwise share. */
  public static String distinctId(String id, String studentKey) {
    return id + "-" + hash(studentKey);
  }

  /** Whether the ID, apart from any hash suffix, consists of consecutive words of a file's name. */
  public static boolean occursIn(String id, String fileName) {
    String words = asciiWords(id.replaceFirst("-\\p{XDigit}{%d}$".formatted(HASH_LENGTH), ""));
    return ("_" + asciiWords(fileName) + "_").contains("_" + words + "_");
  }

  private static boolean isValidId(String name) {
    return VALID_ID.matcher(name).matches() && !RESERVED_NAME.matcher(name).matches();
  }

  private static String asciiId(String name) {
    return StringUtils.defaultIfEmpty(
        StringUtils.left(asciiWords(name), MAX_NAME_PART_LENGTH), "student");
  }

  private static String asciiWords(String name) {
    String latin = transliterate(name);
    return StringUtils.strip(UNSAFE_CHARACTERS.matcher(latin).replaceAll("_"), "_");
  }

  private static String hash(String name) {
    return new Sha256().add(name).hex().substring(0, HASH_LENGTH);
  }

  /** Empty unless a path in an archive is malformed or escapes the archive. */
  static Optional<String> whyInvalid(String path) {
    if (path.isBlank() || path.codePoints().anyMatch(Character::isISOControl)) {
      return Optional.of("contains an invalid file name: " + FileNames.quoted(path));
    }
    if (path.length() > MAX_PATH_LENGTH) {
      return Optional.of(
          "contains a path of more than %d characters: %s"
              .formatted(MAX_PATH_LENGTH, FileNames.quoted(path)));
    }
    if (path.startsWith("/") || path.indexOf('\\') >= 0 || WINDOWS_DRIVE.matcher(path).matches()) {
      return Optional.of(
          "contains an absolute path or a path with a backslash: "
              + FileNames.quoted(path)
              + "; create the archive with relative paths that use /");
    }
    return List.of(path.split("/")).contains("..")
        ? Optional.of("contains a path that leads outside the archive: " + FileNames.quoted(path))
        : Optional.empty();
  }

  static String normalizePath(String path) {
    List<String> parts = new ArrayList<>(List.of(path.split("/")));
    parts.removeIf(part -> part.isEmpty() || part.equals("."));
    return String.join("/", parts);
  }

  /** Whether a file belongs to an editor, the operating system or version control. */
  public static boolean isHidden(String path) {
    return Stream.of(path.split("/"))
        .anyMatch(part -> part.startsWith(".") || part.equals("__MACOSX"));
  }

  // ---- Latin letters

  private static void spell(String letters, String latin) {
    List<String> equivalents = List.of(latin.split(" "));
    for (int i = 0; i < letters.length(); i++) {
      LATIN_BY_CODE_POINT.put((int) letters.charAt(i), equivalents.get(i));
    }
  }

  /** Strips accents, and drops non-ASCII characters that have no customary equivalent. */
  private static String transliterate(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFD)
        .codePoints()
        .filter(c -> Character.getType(c) != Character.NON_SPACING_MARK)
        .mapToObj(SubmissionNames::letter)
        .collect(Collectors.joining());
  }

  private static String letter(int c) {
    if (c < 0x80) {
      return Character.toString(c);
    }
    String latin = LATIN_BY_CODE_POINT.getOrDefault(Character.toLowerCase(c), "");
    return Character.isUpperCase(c) ? StringUtils.capitalize(latin) : latin;
  }
}
