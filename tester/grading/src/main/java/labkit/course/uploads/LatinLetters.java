package labkit.course.uploads;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** Transliterates names to ASCII, where a customary spelling exists. */
final class LatinLetters {

  private static final Map<Integer, String> LATIN_BY_CODE_POINT = new HashMap<>();

  static {
    add("ßæœøłđðþıħ", "ss ae oe o l d d th i h");
    add("абвгдежзиклмнопрст", "a b v g d e zh z i k l m n o p r s t");
    add("уфхцчшщыэюяієґђћџљњј", "u f kh ts ch sh shch y e yu ya i ye g dj c dz lj nj j");
    add("αβγδεζηθικλμ", "a v g d e z i th i k l m");
    add("νξοπρσςτυφχψω", "n x o p r s s t y f ch ps o");
  }

  private LatinLetters() {}

  private static void add(String letters, String latin) {
    List<String> equivalents = List.of(latin.split(" "));
    for (int i = 0; i < letters.length(); i++) {
      LATIN_BY_CODE_POINT.put((int) letters.charAt(i), equivalents.get(i));
    }
  }

  /** Strips accents, and drops non-ASCII characters that have no customary equivalent. */
  static String transliterate(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFD)
        .codePoints()
        .filter(c -> Character.getType(c) != Character.NON_SPACING_MARK)
        .mapToObj(LatinLetters::letter)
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
