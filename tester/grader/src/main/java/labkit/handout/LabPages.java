package labkit.handout;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;

/** Decides which lab pages belong in a handout, and removes links to the others. */
final class LabPages {

  private static final Pattern NUMBERED = Pattern.compile("docs/lab\\d+\\.md");
  private static final Pattern LINK =
      Pattern.compile("\\[([^\\[\\]]*)\\]\\(([\\w./-]+\\.md)(?:#[^)]*)?\\)");
  private static final Pattern TABLE_ROW = Pattern.compile("(?md)^\\|.*\\n?");

  private final Set<Path> included;
  private final Set<Path> known;

  /** For a handout of some labs, out of all labs. */
  LabPages(Collection<Lab> labs, Collection<Lab> all) {
    included = pages(labs);
    known = pages(all);
  }

  private static Set<Path> pages(Collection<Lab> labs) {
    return labs.stream().map(lab -> pageOf(lab.part())).collect(Collectors.toSet());
  }

  /** The page of a part, such as {@code docs/lab3.md} or {@code docs/backup.md}. */
  static Path pageOf(String part) {
    return Path.of("docs", (Character.isDigit(part.charAt(0)) ? "lab" : "") + part + ".md");
  }

  static boolean isNumbered(Path file) {
    return NUMBERED.matcher(file.toString()).matches();
  }

  /** Whether a file is the page of a lab that the handout does not contain. */
  boolean isOmitted(Path file) {
    return (isNumbered(file) || known.contains(file)) && !included.contains(file);
  }

  /**
   * Adapts a page to the handout. A table row that links only to omitted labs is dropped, and any
   * other link to such a lab becomes plain text.
   *
   * @param file the page's path in the handout
   */
  String adapt(Path file, String markdown) {
    String kept =
        TABLE_ROW
            .matcher(markdown)
            .replaceAll(row -> isAboutOmittedLabs(file, row.group()) ? "" : "$0");
    return LINK.matcher(kept)
        .replaceAll(
            link -> isOmittedTarget(file, link) ? Matcher.quoteReplacement(label(link)) : "$0");
  }

  private boolean isAboutOmittedLabs(Path file, String row) {
    return LINK.matcher(row).find()
        && LINK.matcher(row).results().allMatch(link -> isOmittedTarget(file, link));
  }

  private boolean isOmittedTarget(Path file, MatchResult link) {
    return isOmitted(file.resolveSibling(link.group(2)).normalize());
  }

  /** A label that is just the missing file's name becomes the name of the lab. */
  private static String label(MatchResult link) {
    return link.group(1).replaceFirst("^`?(?:docs/)?lab(\\d+)\\.md`?$", "Lab $1");
  }
}
