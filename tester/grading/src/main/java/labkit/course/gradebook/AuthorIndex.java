package labkit.course.gradebook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.course.gradebook.StoredSubmission.Author;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.NameHints;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the authors of the submissions that no LMS has numbered: those named after a username or a
 * student number, and those from Gradescope.
 */
final class AuthorIndex {

  private static final Pattern SEPARATOR = Pattern.compile("[-_ ]");

  private final IdIndex ids;
  private final IdIndex lmsNumbers;
  private final StudentNames names;
  private final List<String> prefixes = new ArrayList<>();

  /** {@code lmsNumbers} never make a match, but show when a number could be someone else's. */
  AuthorIndex(
      IdIndex ids, IdIndex lmsNumbers, StudentNames names, List<StoredSubmission> submissions) {
    this.ids = ids;
    this.lmsNumbers = lmsNumbers;
    this.names = names;
    findPrefixes(
        submissions.stream()
            .filter(submission -> submission.upload().isEmpty())
            .flatMap(submission -> submission.authors().stream())
            .filter(author -> author.name().isEmpty())
            .toList());
  }

  /** What precedes the students' IDs in the submissions' names, as in {@code lab2-octocat}. */
  List<String> prefixes() {
    return prefixes;
  }

  Match match(StoredSubmission submission) {
    return Match.ofAll(submission.authors().stream().map(this::match).toList());
  }

  // ---- Prefixes

  /**
   * Usernames contain hyphens too, so a prefix is chosen for the whole class, shortest first.
   * Otherwise {@code lab2-mary-ann}, who has dropped the course, could pass for {@code ann}.
   */
  private void findPrefixes(List<Author> authors) {
    Map<String, Integer> matchCounts =
        new TreeMap<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    authors.stream()
        .filter(author -> !isListed(author.ids()))
        .map(Author::fileName)
        .forEach(name ->
            separatorsIn(name).stream()
                .map(index -> name.substring(0, index + 1))
                .filter(prefix -> isIdAfter(prefix, name))
                .forEach(prefix -> matchCounts.merge(prefix, 1, Integer::sum)));
    matchCounts.forEach((prefix, matches) -> {
      long users = authors.stream().filter(it -> it.fileName().startsWith(prefix)).count();
      boolean isCommon = 2 * users > authors.size();
      boolean isAssignment =
          NameHints.isImpersonal(prefix) ? isCommon || hasDigit(prefix) : isCommon && matches > 1;
      if (isAssignment && prefixOf(prefix).isEmpty()) {
        prefixes.add(prefix);
      }
    });
  }

  /** The number in {@code lab-2} or {@code submission_17} is nobody's ID. */
  private boolean isIdAfter(String prefix, String name) {
    String rest = name.substring(prefix.length());
    return isListed(List.of(rest)) && (hasDigit(prefix) || !StringUtils.isNumeric(rest));
  }

  private Optional<String> prefixOf(String name) {
    return prefixes.stream().filter(name::startsWith).findFirst();
  }

  private boolean isListed(List<String> candidates) {
    return candidates.stream().anyMatch(id -> !ids.find(id).isEmpty());
  }

  private static List<Integer> separatorsIn(String name) {
    return SEPARATOR.matcher(name).results().map(MatchResult::start).toList();
  }

  private static boolean hasDigit(String text) {
    return StringUtils.containsAny(text, "0123456789");
  }

  // ---- Matching

  private Match match(Author author) {
    Match exact = matchUnlessContested(author.ids());
    if (!author.name().isEmpty()) {
      boolean hasAddress =
          author.ids().stream().anyMatch(id -> id.contains("@") && isListed(List.of(id)));
      return hasAddress || !exact.isFound()
          ? exact
          : names.confirm(exact, author.ids().getFirst(), author.name());
    }
    if (isListed(author.ids())) {
      return exact;
    }
    String prefix = prefixOf(author.fileName()).orElse("");
    String rest = author.fileName().substring(prefix.length());
    if (prefix.isEmpty()) {
      return matchWithoutSuffix(rest, exact);
    }
    return isIdAfter(prefix, author.fileName())
        ? matchUnlessContested(List.of(rest))
        : matchWithoutSuffix(
            rest, Match.none("no student has the ID %s".formatted(Sheet.quote(rest))));
  }

  private Match matchUnlessContested(List<String> candidates) {
    Match match = ids.match(candidates);
    for (String id : candidates) {
      for (Row other : lmsNumbers.find(id)) {
        if (match.isFound() && !match.students().contains(other) && isListed(List.of(id))) {
          return Match.none(
              "%s is an ID in row %d, but the LMS's own number for row %d; choose a column with --id-column"
                  .formatted(
                      Sheet.quote(id), match.students().getFirst().number(), other.number()));
        }
      }
    }
    return match;
  }

  /** {@code ada-lab2} is probably Ada's, and {@code ada-1} may be. */
  private Match matchWithoutSuffix(String name, Match unmatched) {
    for (int index : separatorsIn(name).reversed()) {
      Match match = matchUnlessContested(List.of(name.substring(0, index)));
      String suffix = name.substring(index);
      if (match.isFound()) {
        return NameHints.isImpersonal(suffix)
            ? match.withDoubt("matched without the suffix " + Sheet.quote(suffix))
            : unmatched.withDoubt(
                "may be another attempt by the student in row "
                    + match.students().getFirst().number());
      }
    }
    return unmatched;
  }
}
