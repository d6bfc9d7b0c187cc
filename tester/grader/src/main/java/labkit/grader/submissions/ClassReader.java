package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.marks.StudentsFile.Student;

/**
 * Reads the submissions of a class. All that a student has handed in is one submission; of several
 * attempts the last one counts. Errors in one submission do not affect the others.
 */
final class ClassReader {

  private static final Pattern GRADESCOPE = Pattern.compile("submission_(\\d+)");

  private final Predicate<String> isStored;

  /** What each student has handed in. */
  private final SortedMap<String, List<Handed>> byStudent = new TreeMap<>();

  /**
   * An entry with what its name says.
   *
   * @param written in the form of Unicode in which it came
   * @param students who has handed it in
   */
  private record Handed(ClassEntry entry, ExportName written, List<Student> students) {

    ExportName name() {
      return written.in(Normalizer.Form.NFC);
    }

    /** Whether it is a student's file. A report alone counts, but no receipt and no text. */
    boolean isHandedIn() {
      return !written.isReceipt() && (entry.isSubmission() || !written.file().isEmpty());
    }

    /** The path at which a file is read. A source keeps the name that the student gave to it. */
    String path() {
      boolean isSource = entry.name().endsWith(".java") && !written.file().isEmpty();
      return isSource ? written.file() : entry.name();
    }
  }

  /**
   * Groups the entries of a class by student.
   *
   * @param isStored whether there are results of an id, which is then kept
   */
  ClassReader(ClassEntries entries, Predicate<String> isStored) {
    this.isStored = isStored;
    boolean isCanvas = entries.areCanvas();
    for (ClassEntry entry : entries.all()) {
      Handed handed = handed(entry, isCanvas, entries.gradescope());
      String student = handed.name().student().toLowerCase(Locale.ROOT);
      byStudent.computeIfAbsent(student, _ -> new ArrayList<>()).add(handed);
    }
    // A receipt shows that there is a student, unlike a list beside the submissions.
    byStudent
        .values()
        .removeIf(all -> all.stream().noneMatch(it -> it.isHandedIn() || it.written.isReceipt()));
  }

  /** Reads the submissions to the labs with these packages, sorted by id. */
  List<Submission> read(Set<String> packages) {
    List<Submission> all = new ArrayList<>();
    ids()
        .forEach((student, id) -> {
          List<Handed> handed = Objects.requireNonNull(byStudent.get(student));
          all.add(lastAttempt(id, handed, packages).by(handed.getFirst().students()));
        });
    all.sort(Comparator.comparing(Submission::id));
    return List.copyOf(all);
  }

  /** Reads a folder or an archive that is one submission. */
  static Submission readOne(Path source, Set<String> packages) {
    try {
      Handed handed = handed(ClassEntry.of(source), true, Map.of());
      return submission(id(handed.name()), List.of(handed), packages);
    } catch (IOException _) {
      String name = FileNames.of(source);
      String why = "the submission cannot be read: file not found";
      return refused(SubmissionNames.id(name), name, source, why);
    }
  }

  // ---- Names

  private static Handed handed(
      ClassEntry entry, boolean isCanvas, Map<String, List<Student>> gradescope) {
    List<Student> group = gradescope.get(entry.name());
    Matcher folder = GRADESCOPE.matcher(entry.name());
    if (group != null && folder.matches()) {
      String names = group.stream().map(Student::name).collect(Collectors.joining(", "));
      ExportName name = new ExportName(entry.name(), names, folder.group(1), "", "", false, false);
      return new Handed(entry, name, group);
    }
    String bare = entry.bareName();
    ExportName name =
        ExportName.of(entry.name(), isCanvas)
            .orElse(new ExportName(bare, bare, "", entry.time(), "", false, false));
    Student student = new Student(name.in(Normalizer.Form.NFC).name(), name.number(), "");
    return new Handed(entry, name, List.of(student));
  }

  private static String id(ExportName name) {
    return name.number().isEmpty()
        ? SubmissionNames.id(name.name())
        : SubmissionNames.id(name.name(), name.number());
  }

  /** The ids by student. Results that are stored under an id of an earlier version keep it. */
  Map<String, String> ids() {
    Map<String, String> plain = new HashMap<>();
    Map<String, String> stored = new HashMap<>();
    byStudent.forEach((student, handed) -> {
      plain.put(student, id(handed.getFirst().name()));
      earlierIds(handed).filter(isStored).findFirst().ifPresent(id -> stored.put(student, id));
    });
    Map<String, String> ids = new TreeMap<>();
    plain.forEach((student, id) -> {
      String unique = isOnlyOne(id, plain.values()) ? id : SubmissionNames.distinctId(id, student);
      String earlier = stored.getOrDefault(student, unique);
      boolean isEarlier = !isStored.test(unique) && isOnlyOne(earlier, stored.values());
      ids.put(student, isEarlier ? earlier : unique);
    });
    return ids;
  }

  private static Stream<String> earlierIds(List<Handed> handed) {
    Stream<String> ofEntries =
        handed.reversed().stream()
            .flatMap(each -> SubmissionNames.earlierIds(each.entry().bareName()).stream());
    // They depended on how the name is written in Unicode.
    Stream<String> ofOtherForms =
        handed.stream()
            .flatMap(each -> Stream.of(each.written(), each.written().in(Normalizer.Form.NFD)))
            .map(ClassReader::id)
            .filter(id -> !id.equals(id(handed.getFirst().name())));
    return Stream.concat(ofEntries, ofOtherForms);
  }

  /** Whether no other student has an id that is the same to a disk without capital letters. */
  private static boolean isOnlyOne(String id, Collection<String> all) {
    return all.stream().filter(id::equalsIgnoreCase).count() == 1;
  }

  // ---- Attempts

  /** The last attempt that has packages of the labs, or the last one if none has. */
  private static Submission lastAttempt(String id, List<Handed> handed, Set<String> packages) {
    SortedMap<String, List<Handed>> byAttempt = new TreeMap<>();
    for (Handed each : handed.stream().filter(Handed::isHandedIn).toList()) {
      byAttempt.computeIfAbsent(each.written().attempt(), _ -> new ArrayList<>()).add(each);
    }
    if (byAttempt.isEmpty()) {
      Handed text = handed.getLast();
      String why =
          "no files were submitted, only a text entry: "
              + SubmissionNames.quoted(text.entry.name());
      return refused(id, text.name().name(), text.entry.source(), why);
    }
    List<List<Handed>> attempts = List.copyOf(byAttempt.reversed().values());
    List<Submission> read = attempts.stream().map(it -> submission(id, it, packages)).toList();
    Submission counts =
        read.stream().filter(each -> !each.isRefused()).findFirst().orElse(read.getFirst());
    if (read.stream().map(Submission::hash).distinct().count() < 2) {
      return counts;
    }
    int index = read.indexOf(counts);
    String which = SubmissionNames.quoted(attempts.get(index).stream().map(it -> it.entry.name()));
    return counts.with(
        index == 0
            ? "grading the latest of %d attempts: %s".formatted(read.size(), which)
            : "grading %s, because the latest of %d attempts cannot be used: %s"
                .formatted(which, read.size(), read.getFirst().refusals().getFirst()));
  }

  /** Reads what belongs to one attempt. */
  private static Submission submission(String id, List<Handed> handed, Set<String> packages) {
    ExportName name = handed.getFirst().name();
    Path source = handed.getFirst().entry().source();
    SubmissionContent content = new SubmissionContent(packages);
    try {
      for (Handed each : handed) {
        boolean isAlone = handed.size() == 1 && !each.entry().name().endsWith(".java");
        if (isAlone && !each.entry().isFolder() && !ArchiveReader.isNamed(each.entry().name())) {
          throw new SubmissionRejectedException(
              "is not a folder or a .zip, .tar, .tar.gz or .tgz archive");
        }
        each.entry().reader().readInto(content, isAlone ? "" : each.path());
      }
      Submission read = new FileSelection(content).asSubmission(id, name.name(), source);
      return name.isLate() ? read.with("the LMS marked this submission as late") : read;
    } catch (SubmissionRejectedException e) {
      return refused(id, name.name(), source, "the submission " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      String why = SubmissionNames.quoted(String.valueOf(e));
      return refused(id, name.name(), source, "the submission cannot be read: " + why);
    }
  }

  private static Submission refused(String id, String name, Path source, String why) {
    return new Submission(id, name, source, new TreeMap<>(), List.of(why), List.of());
  }
}
