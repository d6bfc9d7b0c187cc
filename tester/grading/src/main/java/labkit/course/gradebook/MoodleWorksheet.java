package labkit.course.gradebook;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.LmsFileName;
import labkit.grader.submissions.Lms;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;

/**
 * The grading worksheet of a Moodle assignment. The rules come from Moodle's {@code mod/assign}:
 * {@code gradingtable.php}, {@code classes/downloader.php} and the importers in {@code feedback}.
 * Headings are in the instructor's language, but the order of the columns is fixed.
 *
 * <p>A download names a participant and a group alike, by name and number, and their numbers can
 * coincide. The worksheet has only the participants' numbers and the groups' names.
 */
final class MoodleWorksheet extends Layout {

  /** Such as {@code Participant 123}. */
  private static final Pattern IDENTIFIER = Pattern.compile("(\\D{3,})(\\d+)");

  /** What Moodle deletes from a file name. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}&<>\"`|':\\\\/]");

  /** The identifier, status, grade, maximum, lock and modification time are always there. */
  private static final int MIN_COLUMNS = 6;

  /** What the worksheet shows as the time of a submission or a grade that does not exist. */
  private static final String NEVER = "-";

  /** A date with a time, in any language. */
  private static final Pattern TIME =
      Pattern.compile("(?U)-|(?=.{8,70}$)(?=.*\\d{4})(?=.*\\d ?[:.h時时시] ?\\d).*");

  private final int identifierColumn;

  /** When each submission was last modified, and then when each grade was. */
  private final List<Integer> timeColumns;

  private final IdIndex participants;
  private final MoodleLocks locks;
  private final Optional<Integer> groupColumn;
  private final Map<String, List<Row>> membersByGroup;

  MoodleWorksheet(Sheet sheet, List<StoredSubmission> submissions, GradebookOptions options) {
    int identifierColumn = sheet.column("Identifier").orElse(0);
    List<Row> students = sheet.body();
    IdIndex participants =
        IdIndex.unique(sheet, students, row -> numberIn(row.get(identifierColumn)));
    boolean isEnglish = sheet.column("Identifier").isPresent();
    StudentNames names =
        isEnglish ? StudentNames.in(sheet) : new StudentNames(List.of(1), students);
    AuthorIndex authors =
        new AuthorIndex(
            IdIndex.of(sheet, students, sheet.idColumns()),
            options.idColumn() == null ? participants : new IdIndex(),
            names,
            submissions);
    GradeColumn found = findGradeColumn(sheet, options);
    MoodleLocks locks = new MoodleLocks(sheet, found.index());
    super(sheet, students, names, authors, locks.doubt().map(found::withDoubt).orElse(found));
    this.identifierColumn = identifierColumn;
    this.participants = participants;
    this.locks = locks;
    timeColumns =
        isEnglish
            ? sheet.columns(heading -> Strings.CI.startsWith(heading, "Last modified"))
            : IntStream.range(gradeColumn.index() + 1, sheet.width())
                .filter(
                    it -> students.stream().allMatch(row -> TIME.matcher(row.get(it)).matches()))
                .boxed()
                .toList();
    groupColumn =
        isEnglish
            ? sheet.column("Group")
            : findGroupColumn(sheet, gradeColumn.index(), submissions);
    membersByGroup =
        students.stream().collect(Collectors.groupingBy(row -> asFileName(group(row))));
  }

  static boolean recognizes(Sheet sheet, List<StoredSubmission> submissions) {
    Optional<Integer> english = sheet.column("Identifier");
    List<String> ids = sheet.body().stream().map(row -> row.get(english.orElse(0))).toList();
    if (english.isPresent()) {
      return ids.stream().anyMatch(id -> id.matches("(?i)Participant ?\\d+"));
    }
    return sheet.width() >= MIN_COLUMNS
        && ids.stream().allMatch(IDENTIFIER.asMatchPredicate())
        && ids.stream().map(MoodleWorksheet::withoutNumber).distinct().count() == 1
        && submissions.stream()
            .flatMap(it -> it.upload().stream())
            .anyMatch(MoodleWorksheet::mayBeFromMoodle);
  }

  private static boolean mayBeFromMoodle(LmsFileName upload) {
    return upload.lms() == Lms.MOODLE || upload.lms() == Lms.NONE;
  }

  private static GradeColumn findGradeColumn(Sheet sheet, GradebookOptions options) {
    if (sheet.column("Scale").isPresent()) {
      throw sheet.error(
          "the assignment uses a scale; change it to points in Moodle and download the worksheet again");
    }
    int column =
        sheet
            .column(Objects.requireNonNullElse(options.column(), "Grade"))
            .orElseThrow(() -> GradeColumn.askForColumn(sheet, sheet.columns(_ -> true)));
    String maximum = sheet.body().getFirst().get(sheet.column("Maximum grade").orElse(column + 1));
    return GradeColumn.outOf(maximum, sheet, column, options);
  }

  /** The group follows the identifier and the status, and only a marker can precede the grade. */
  private static Optional<Integer> findGroupColumn(
      Sheet sheet, int gradeColumn, List<StoredSubmission> submissions) {
    Set<String> uploaders =
        submissions.stream()
            .flatMap(it -> it.upload().stream())
            .map(upload -> asFileName(upload.name()))
            .collect(Collectors.toSet());
    return Stream.of(gradeColumn - 1, gradeColumn - 2)
        .filter(column -> column >= 2)
        .filter(column ->
            sheet.body().stream().anyMatch(row -> uploaders.contains(asFileName(row.get(column)))))
        .findFirst();
  }

  private static String asFileName(String name) {
    return Sheet.normalize(UNSAFE.matcher(name.replace('_', ' ')).replaceAll(""));
  }

  private static String withoutNumber(String identifier) {
    return StringUtils.stripEnd(identifier, "0123456789");
  }

  /** Empty if the identifier is not one of Moodle's. */
  private static String numberIn(String id) {
    Matcher identifier = IDENTIFIER.matcher(id);
    return identifier.matches() ? identifier.group(2) : "";
  }

  private String group(Row student) {
    return groupColumn.map(student::get).orElse("");
  }

  @Override
  String description() {
    return "a Moodle grading worksheet";
  }

  @Override
  String id(Row student) {
    return student.get(identifierColumn);
  }

  /** Moodle skips a row whose grade has been modified since the time that the row gives. */
  @Override
  List<Integer> requiredColumns() {
    return Stream.concat(Stream.of(identifierColumn), timeColumns.stream()).toList();
  }

  @Override
  boolean isLocked(Row student) {
    return locks.isLocked(student);
  }

  @Override
  Match match(String submissionId, LmsFileName upload) {
    if (!mayBeFromMoodle(upload)) {
      return Match.none("it was not downloaded from Moodle");
    }
    if (upload.number().isEmpty()) {
      return Match.none("it has no number, so it may be from any student without a group");
    }
    return groupColumn.isPresent() ? matchGroup(upload) : matchParticipant(upload);
  }

  private Match matchParticipant(LmsFileName upload) {
    Match match = participants.match(List.of(upload.number()));
    // An anonymous upload is named after the identifier.
    boolean isAnonymous =
        match.students().stream()
            .map(student -> PersonName.of(asFileName(id(student))))
            .anyMatch(PersonName.of(upload.name())::equals);
    return isAnonymous ? match : names.confirm(match, upload.number(), upload.name());
  }

  private Match matchGroup(LmsFileName upload) {
    String name = asFileName(upload.name());
    List<Row> members = name.isEmpty() ? null : membersByGroup.get(name);
    if (members != null) {
      return members.stream().map(this::group).distinct().count() == 1
          ? matchSubmitters(members)
          : Match.none("several groups have the file name " + Sheet.quote(name));
    }
    List<Row> member =
        participants.find(upload.number()).stream()
            .filter(row -> isMembersCopy(name, row) || name.equals(asFileName(names.of(row))))
            .toList();
    return member.isEmpty()
        ? Match.none("no student is in a group named " + Sheet.quote(name))
        : Match.of(member);
  }

  /** Groups can share a name, but only the members of one group share a submission time. */
  private Match matchSubmitters(List<Row> namesakes) {
    Optional<Integer> column =
        sheet
            .column("Last modified (submission)")
            .or(() -> timeColumns.size() > 1 ? timeColumns.stream().findFirst() : Optional.empty());
    if (column.isEmpty()) {
      return Match.of(namesakes);
    }
    Map<String, List<Row>> byTime =
        namesakes.stream()
            .filter(row -> !row.get(column.get()).equals(NEVER))
            .collect(Collectors.groupingBy(row -> row.get(column.get())));
    return switch (byTime.size()) {
      case 0 ->
          Match.of(namesakes)
              .withDoubt("the worksheet shows no submission for this group; download it again");
      case 1 -> Match.of(byTime.values().iterator().next());
      default -> Match.none("several groups are named " + Sheet.quote(group(namesakes.getFirst())));
    };
  }

  /** Older versions download a group's files once per member, as GROUP-NAME_PARTICIPANT. */
  private boolean isMembersCopy(String fileName, Row student) {
    return Stream.of(names.of(student), withoutNumber(id(student)))
        .anyMatch(name -> fileName.equals(asFileName(group(student) + "-" + name)));
  }

  /**
   * In a group assignment, only a number that Moodle itself used for the group is safe. Some
   * versions mistake it for a participant number, so nobody outside the group may have it.
   */
  @Override
  Optional<String> feedbackName(Row student, StoredSubmission submission) {
    if (groupColumn.isEmpty()) {
      return Optional.of(numberIn(id(student)))
          .filter(it -> !it.isEmpty())
          .map(number -> feedbackName(names.of(student), number));
    }
    return submission
        .upload()
        .filter(upload ->
            asFileName(upload.name()).equals(asFileName(group(student)))
                || isMembersCopy(asFileName(upload.name()), student))
        .filter(upload ->
            participants.find(upload.number()).stream()
                .allMatch(row -> group(row).equals(group(student))))
        .map(upload -> feedbackName(upload.name(), upload.number()));
  }

  /** Moodle splits the name at underscores, and ignores one that starts with a dot or a tilde. */
  private static String feedbackName(String owner, String number) {
    String name = StringUtils.stripAccents(owner).replaceAll("[^A-Za-z0-9]+", " ").strip();
    return "%s_%s_assignsubmission_file_feedback.html"
        .formatted(name.isEmpty() ? "Participant" : StringUtils.left(name, 80), number);
  }
}
