package labkit.course.intake;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.SubmissionNames;
import labkit.course.uploads.Submitter;
import labkit.course.uploads.Upload;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Lms;

/**
 * The IDs under which earlier kits may have stored a student's results, most recent scheme first.
 * They match such results to a gradebook, and find a waiver that has outlived its ID.
 *
 * @param exclusive IDs that no other student can have had
 * @param shared IDs that other students may have had as well, such as {@code doe} for the
 *     Blackboard users {@code j_doe} and {@code m_doe}
 * @param fragments IDs of single Java files that were mistaken for whole submissions
 */
record FormerIds(List<String> exclusive, List<String> shared, List<String> fragments) {

  /** Earlier kits read the first two numbers in a name as Canvas user and file IDs. */
  private static final Pattern CANVAS =
      Pattern.compile("(.+?)_(?:LATE_)?(?!20\\d\\d_\\d{1,4}_)(\\d{2,})_\\d{3,}_.+", Pattern.DOTALL);

  /** Later ones skipped more pairs of numbers, some of which were real. */
  private static final Pattern CANVAS_WITHOUT_DATES =
      Pattern.compile(
          "(?s)(.+?)_(?:LATE_)?(?!20\\d\\d_\\d{1,4}_|20\\d\\d[01]\\d[0-3]\\d_\\d{4,6}_"
              + "|\\d{1,5}_20\\d\\d_|\\d{1,4}_20\\d\\d[01]\\d[0-3]\\d_"
              + "|\\d{1,3}_(?:LATE_)?\\d{4,}_\\d{4,}_)(\\d{2,})_\\d{3,}_.+");

  static FormerIds of(Submitter submitter) {
    FormerIds ids = new FormerIds(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (Upload upload : submitter.uploads().reversed()) {
      ids.addParsedIds(upload.entry().name(), upload.rawName());
    }
    for (Upload upload : submitter.uploads().reversed()) {
      String name = upload.entry().nameWithoutArchiveExtension();
      (upload.isLooseSource() ? ids.fragments : ids.exclusive).addAll(unparsedIds(name));
      ids.shared.add(garbledId(name));
      if (upload.entry().format() != ArchiveFormat.NONE) {
        // An extension that was not recognized stayed in the ID: ada.rar.
        ids.shared.add(SubmissionNames.id(upload.entry().name()));
      }
      if (upload.entry().isInsideZip()) {
        // A zip that held only one student's folder was taken for that student's own archive.
        String zip = FileNames.fileName(upload.entry().origin());
        ids.shared.add(SubmissionNames.id(ArchiveFormat.withoutSuffix(zip)));
      }
    }
    return ids;
  }

  /** Whether an earlier kit could have derived this ID from the name of a single upload. */
  static boolean couldComeFrom(String id, String fileName, LmsFileName parsed) {
    FormerIds ids = new FormerIds(new ArrayList<>(), new ArrayList<>(), List.of());
    ids.addParsedIds(fileName, parsed);
    ids.shared.add(garbledId(ArchiveFormat.withoutSuffix(fileName)));
    return ids.all().anyMatch(id::equals);
  }

  Stream<String> all() {
    return Stream.of(exclusive, shared, fragments).flatMap(List::stream);
  }

  private void addParsedIds(String fileName, LmsFileName parsed) {
    // The oldest IDs depended on the name's Unicode normalization form.
    List<LmsFileName> forms =
        List.of(
            parsed.normalized(Normalizer.Form.NFC), parsed, parsed.normalized(Normalizer.Form.NFD));
    for (LmsFileName form : forms) {
      boolean isBlackboard = form.lms() == Lms.BLACKBOARD;
      String lastWord = form.name().substring(form.name().lastIndexOf('_') + 1);
      String id = isBlackboard ? SubmissionNames.id(lastWord) : form.id();
      // Students whose IDs clashed within one export got a suffix.
      exclusive.add(SubmissionNames.distinctId(id, form.studentKey().toLowerCase(Locale.ROOT)));
      (isBlackboard ? shared : exclusive).add(id);
    }
    for (Pattern pattern : List.of(CANVAS_WITHOUT_DATES, CANVAS)) {
      Matcher canvas = pattern.matcher(fileName);
      if (canvas.matches() && (parsed.lms() == Lms.CANVAS || parsed.lms() == Lms.NONE)) {
        shared.add(SubmissionNames.id(canvas.group(1), canvas.group(2)));
      }
    }
  }

  /** The IDs of a name that was not recognized as coming from an LMS. */
  private static List<String> unparsedIds(String name) {
    return List.of(
        SubmissionNames.id(Normalizer.normalize(name, Normalizer.Form.NFC)),
        SubmissionNames.untransliteratedId(name));
  }

  /** Outside UTF-8 locales, Java turned each non-ASCII byte of a name into U+FFFD. */
  static String garbledId(String name) {
    return SubmissionNames.untransliteratedId(
        new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII));
  }
}
