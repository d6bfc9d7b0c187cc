package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;

/** Decides which labs' Markdown pages belong in a handout, and keeps their links working. */
final class LabPages {

  private static final Pattern NUMBERED_LAB_PAGE = Pattern.compile("docs/lab\\d+\\.md");
  private static final Pattern LINK =
      Pattern.compile("\\[([^\\[\\]]*)\\]\\(([\\w./-]+\\.md)(?:#[^)]*)?\\)");
  private static final Pattern TABLE_ROW = Pattern.compile("(?md)^\\|.*\\n?");

  /** A section whose heading is just a lab's number, up to the next heading of any level. */
  private static final Pattern LAB_SECTION =
      Pattern.compile("(?md)^#+ Lab (\\d+)\\n(?:(?!#).*\\n)*+");

  private static final Path STUDENTS_PAGES = Path.of("docs", "students");

  private static final Pattern ANY_LINK = Pattern.compile("\\]\\(([^)#\\s]+)[^)]*\\)");

  private static final Pattern URL = Pattern.compile("[a-z]+:.*");

  private final Set<Path> includedPages;
  private final Set<Path> allPages;

  /** The labs whose code students write, or extend as in Lab 6. */
  private final Set<String> labsWorkedOn;

  LabPages(Collection<Lab> labsInHandout, Collection<Lab> allLabs) {
    includedPages = pages(labsInHandout);
    allPages = pages(allLabs);
    labsWorkedOn =
        allLabs.stream()
            .filter(lab ->
                labsInHandout.stream()
                    .anyMatch(own -> own.studentPackages().contains(lab.testPackage())))
            .map(Lab::part)
            .collect(Collectors.toSet());
  }

  private static Set<Path> pages(Collection<Lab> labs) {
    return labs.stream().map(lab -> pageOf(lab.part())).collect(Collectors.toSet());
  }

  /** The page for {@link Lab#part}, a lab's number or name: lab3.md or backup.md, in docs. */
  static Path pageOf(String labId) {
    return Path.of("docs", (Character.isDigit(labId.charAt(0)) ? "lab" : "") + labId + ".md");
  }

  static boolean isNumbered(Path file) {
    return NUMBERED_LAB_PAGE.matcher(file.toString()).matches();
  }

  /** Whether a file is the page of a lab that the handout does not contain. */
  boolean isOmitted(Path file) {
    return (isNumbered(file) || allPages.contains(file)) && !includedPages.contains(file);
  }

  /**
   * Adapts a page to the handout. A table row that links only to omitted labs is dropped, and any
   * other link to such a lab becomes plain text. The students' pages also lose their sections on
   * code that the students do not write.
   */
  String adapt(Path pathInHandout, String markdown) {
    String kept =
        TABLE_ROW
            .matcher(withoutOtherLabsSections(pathInHandout, markdown))
            .replaceAll(row -> isAboutOmittedLabs(pathInHandout, row.group()) ? "" : "$0");
    return LINK.matcher(kept)
        .replaceAll(link ->
            isOmittedTarget(pathInHandout, link) ? Matcher.quoteReplacement(label(link)) : "$0");
  }

  private String withoutOtherLabsSections(Path file, String markdown) {
    return file.startsWith(STUDENTS_PAGES)
        ? LAB_SECTION
            .matcher(markdown)
            .replaceAll(section -> labsWorkedOn.contains(section.group(1)) ? "$0" : "")
        : markdown;
  }

  private boolean isAboutOmittedLabs(Path file, String row) {
    return LINK.matcher(row).find()
        && LINK.matcher(row).results().allMatch(link -> isOmittedTarget(file, link));
  }

  private boolean isOmittedTarget(Path file, MatchResult link) {
    return isOmitted(file.resolveSibling(link.group(2)).normalize());
  }

  /** The link's text, except that a file name such as {@code lab5.md} becomes "Lab 5". */
  private static String label(MatchResult link) {
    return link.group(1).replaceFirst("^`?(?:docs/)?lab(\\d+)\\.md`?$", "Lab $1");
  }

  /** A note for each link in a finished handout that leads to a missing file. */
  static List<String> deadLinks(Path folder) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Path file : SourceFiles.markdownIn(folder)) {
      for (MatchResult link : ANY_LINK.matcher(Files.readString(file)).results().toList()) {
        String target = link.group(1);
        if (!URL.matcher(target).matches()
            && Files.notExists(file.resolveSibling(target.replace("%20", " ")))) {
          notes.add(
              "note: %s links to %s, which is not in the handout; put your own pages in src/handout/docs"
                  .formatted(folder.relativize(file), target));
        }
      }
    }
    return notes;
  }
}
