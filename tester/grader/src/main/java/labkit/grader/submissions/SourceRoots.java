package labkit.grader.submissions;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.SourceText;
import labkit.grader.submissions.SubmissionContent.Source;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the folders of a submission that have packages of the labs, its source roots. If there are
 * several, the last one counts for each package: of archives it is known which one is the last.
 */
final class SourceRoots {

  private static final String MAVEN = "src/main/java/";
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");

  /** What browsers and learning systems add to the name of a file that was there already. */
  private static final Pattern COPY = Pattern.compile("(?:-\\d+| ?\\(\\d+\\))\\.java$");

  private final SubmissionContent content;
  private final List<String> notes;

  /** Adds a sentence to the notes for each choice that it makes. */
  SourceRoots(SubmissionContent content, List<String> notes) {
    this.content = content;
    this.notes = notes;
  }

  /** A source root, with its files by their paths below it, and the labs' packages among them. */
  private record Root(String path, SortedMap<String, Source> files, List<String> labs) {

    long time() {
      return files.values().stream().mapToLong(Source::time).max().orElse(0);
    }

    /** The contents of a package and of those below it, in a form that can be compared. */
    Map<String, ByteBuffer> version(String lab) {
      return FileNames.within(lab, files).entrySet().stream()
          .collect(
              Collectors.toMap(Map.Entry::getKey, it -> ByteBuffer.wrap(it.getValue().bytes())));
    }

    /** Whether another root is in this one, and has no package that this one lacks. */
    boolean covers(Root other) {
      return other.path.startsWith(path) && labs.containsAll(other.labs);
    }
  }

  /** The files that count, by their paths below the source root. */
  SortedMap<String, Source> files() throws SubmissionRejectedException {
    List<Root> roots = content.roots().stream().map(this::root).toList();
    if (roots.isEmpty()) {
      return withoutFolders();
    }
    List<Root> mavens =
        roots.stream().filter(root -> ("/" + root.path()).endsWith("/" + MAVEN)).toList();
    if (mavens.size() == 1) {
      return mavens.getFirst().files();
    }
    for (Root root : roots) {
      if (roots.stream().allMatch(root::covers)) {
        if (roots.size() > 1) {
          Stream<String> others =
              roots.stream().map(Root::path).filter(it -> !it.equals(root.path));
          notes.add(
              "ignored these folders, because an enclosing folder has the same lab packages: "
                  + SubmissionNames.quoted(others));
        }
        return root.files();
      }
    }
    return merged(mavens.isEmpty() ? roots : mavens);
  }

  private Root root(String path) {
    SortedMap<String, Source> files = new TreeMap<>();
    for (Map.Entry<String, Source> source : content.sources().entrySet()) {
      if (source.getKey().startsWith(path)) {
        files.put(source.getKey().substring(path.length()), source.getValue());
      }
    }
    Stream<String> labs = content.packages().stream();
    return new Root(
        path, files, labs.filter(it -> !FileNames.within(it, files).isEmpty()).toList());
  }

  // ---- Several source roots

  /** Takes each package from the last root that has it. */
  private SortedMap<String, Source> merged(List<Root> roots) throws SubmissionRejectedException {
    List<Root> inOrder =
        roots.stream()
            .sorted(
                Comparator.comparingLong(Root::time)
                    .thenComparing(root -> inNumericOrder(root.path())))
            .toList();
    SortedMap<String, Source> merged = new TreeMap<>();
    for (Root root : inOrder) {
      root.labs().forEach(lab -> FileNames.within(lab, merged).clear());
      merged.putAll(root.files());
    }
    for (String lab : content.packages().stream().sorted().toList()) {
      checkVersions(lab, inOrder);
    }
    return merged;
  }

  /** Requires that it is known which version of a package is the last. */
  private void checkVersions(String lab, List<Root> inOrder) throws SubmissionRejectedException {
    List<Root> having = inOrder.stream().filter(root -> root.labs().contains(lab)).toList();
    if (having.stream().map(root -> root.version(lab)).distinct().count() < 2) {
      return;
    }
    if (having.stream().map(root -> content.archiveOf(root.path)).distinct().count()
        < having.size()) {
      throw new SubmissionRejectedException(
          "has lab packages in several folders (%s); submit only one of them"
              .formatted(SubmissionNames.quoted(having.stream().map(Root::path).sorted())));
    }
    notes.add(
        "found %d versions of package %s; grading the latest, in %s"
            .formatted(having.size(), lab, SubmissionNames.quoted(having.getLast().path())));
  }

  /** A text by which {@code lab4-10} comes after {@code lab4-9}, and {@code lab4} before both. */
  private static String inNumericOrder(String path) {
    String bare =
        Stream.of(path.split("/"))
            .map(ArchiveReader::withoutSuffix)
            .collect(Collectors.joining("/"));
    return NUMBER.matcher(bare).replaceAll(number -> StringUtils.leftPad(number.group(), 20, '0'));
  }

  // ---- Files without folders

  /** Places files by the packages that they declare, as attachments come without folders. */
  private SortedMap<String, Source> withoutFolders() throws SubmissionRejectedException {
    SortedMap<String, Source> placed = new TreeMap<>();
    Map<String, String> origins = new HashMap<>();
    for (Map.Entry<String, Source> file : content.sources().entrySet()) {
      Matcher declared = PACKAGE.matcher(SourceText.of(file.getValue().bytes()).text());
      if (declared.find()) {
        String name = file.getKey().substring(file.getKey().lastIndexOf('/') + 1);
        String path =
            declared.group(1).replace('.', '/') + "/" + COPY.matcher(name).replaceFirst(".java");
        placed.put(path, file.getValue());
        String other = origins.put(path, file.getKey());
        if (other != null) {
          throw new SubmissionRejectedException(
              "has two files that both belong at %s: %s and %s; submit only one of them"
                  .formatted(
                      SubmissionNames.quoted(path),
                      SubmissionNames.quoted(other),
                      SubmissionNames.quoted(file.getKey())));
        }
      }
    }
    Set<String> labs = content.packages();
    if (placed.keySet().stream().noneMatch(path -> labs.contains(path.replaceFirst("/.*", "")))) {
      throw new SubmissionRejectedException(
          "contains no file named "
              + listed(labs.stream().map(lab -> lab + "/NAME.java").toList(), "or")
              + content.problems().stream().map(each -> "; " + each).collect(Collectors.joining()));
    }
    notes.add(
        "the files were not in the package folders (%s), so they were placed according to their package declarations"
            .formatted(listed(List.copyOf(labs), "and")));
    return placed;
  }

  /** A list for people: {@code a, b or c}. */
  private static String listed(List<String> words, String last) {
    String others = String.join(", ", words.subList(0, words.size() - 1));
    return (others.isEmpty() ? "" : others + " " + last + " ") + words.getLast();
  }
}
