package labkit.labs.mr.wordcount;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells the user which files were skipped or may be miscounted, with one line per reason. */
final class InputNotes {

  private static final int MAX_NAMES = 5;
  private static final int MAX_NAME_LENGTH = 60;

  enum Reason {
    HIDDEN("skipped (hidden file)"),
    KIT_OUTPUT("skipped (written by the kit)"),
    BINARY("skipped (binary; if it is text, save it as UTF-8)"),
    UNREADABLE("skipped (unreadable)"),
    DANGLING_LINK("skipped (broken link)"),
    LINK_LOOP("skipped (link to an enclosing folder)"),
    SEEN_BEFORE("counted once (also reachable by another path)"),
    ENDLESS_WORD("a word with millions of letters was counted as several words");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  private final Map<Reason, List<String>> files = new EnumMap<>(Reason.class);

  void add(Reason reason, String file) {
    files.computeIfAbsent(reason, _ -> new ArrayList<>()).add(file);
  }

  List<String> lines() {
    return files.entrySet().stream()
        .map(entry -> entry.getKey().text + ": " + summarize(entry.getValue()))
        .toList();
  }

  private static String summarize(List<String> names) {
    String first =
        names.stream().limit(MAX_NAMES).map(InputNotes::shorten).collect(Collectors.joining(", "));
    int others = names.size() - MAX_NAMES;
    return others > 0 ? "%s and %,d more".formatted(first, others) : first;
  }

  /** Makes a user's file name or word fit on a line, and safe to print. */
  static String shorten(String text) {
    int extra = text.codePointCount(0, text.length()) - MAX_NAME_LENGTH;
    String end = extra > 0 ? "..." + text.substring(text.offsetByCodePoints(0, extra)) : text;
    return end.replaceAll("\\p{Cc}", "?");
  }
}
