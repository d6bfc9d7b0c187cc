package labkit.grader.submissions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.files.SourceText;
import labkit.grader.submissions.FileSelection.Conflict;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadHistory.Arrival;
import labkit.solution.SourceNames;

/** The files to grade from all of a student's uploads, and whether they are acceptable. */
public final class ChosenFiles {

  public static final int MAX_FILE_BYTES = 512 << 10;
  public static final long MAX_BYTES = 4L << 20;

  private static final int MAX_FILES = 200;
  private static final int MAX_PATH_BYTES = 200;

  private final List<Arrival> uploads;
  private final Set<String> labPackages;
  private final List<Version> versions;
  private final FileSelection selection;
  private final Ledger ledger;

  public ChosenFiles(List<Arrival> uploads, Set<String> labPackages) {
    this.uploads = uploads;
    this.labPackages = labPackages;
    versions = uploads.stream().flatMap(upload -> Version.allIn(upload).stream()).toList();
    selection = new FileSelection(versions, labPackages);
    ledger = new Ledger(uploads);
  }

  public FileSelection selection() {
    return selection;
  }

  public Ledger ledger() {
    return ledger;
  }

  /** The files in UTF-8, by path. Adds what the student should know about them to the notes. */
  public SortedMap<String, byte[]> files(List<String> notes) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    notes.addAll(ledger.notes(selection.selected(), fates()));
    selection.selected().forEach(it -> files.put(it.path(), toUtf8(it.source(), notes)));
    if (StarterCode.isUntouched(StarterCode.ROOT, files)) {
      notes.add(Submission.STARTER_CODE_NOTE);
    }
    return files;
  }

  public Map<String, Fate> fates() {
    return ledger.fates(versions, selection::fateOf);
  }

  public Map<String, Fate> fatesIfNotRun() {
    return ledger.fates(versions, _ -> Fate.NOT_RUN);
  }

  private static byte[] toUtf8(Source source, List<String> notes) {
    SourceText decoded = SourceText.of(source.bytes());
    if (!decoded.isValid()) {
      notes.add(source.path() + SourceText.PROBLEM);
    }
    return decoded.text().getBytes(UTF_8);
  }

  // ---- Reasons not to run them

  /** Says which files have two versions, neither of which is known to be the newer. */
  public Optional<String> conflict() {
    return Optional.of(selection.conflicts()).filter(all -> !all.isEmpty()).map(this::describe);
  }

  private String describe(List<Conflict> conflicts) {
    Conflict first = conflicts.getFirst();
    List<String> paths = conflicts.stream().map(conflict -> conflict.one().path()).toList();
    return "cannot tell whether %s or %s counts; keep only one version of %s"
        .formatted(ledger.label(first.other()), ledger.label(first.one()), Ledger.list(paths));
  }

  /** The rules that the selected files break. */
  public List<String> refusals() {
    List<Source> sources = selection.selected().stream().map(Version::source).toList();
    if (sources.isEmpty()) {
      return List.of(explainMissingFiles());
    }
    if (sources.size() > MAX_FILES) {
      return List.of("the submission has more than " + MAX_FILES + " source files");
    }
    if (sources.stream().mapToLong(source -> source.bytes().length).sum() > MAX_BYTES) {
      return List.of("the submission has more than " + (MAX_BYTES >> 20) + " MB of source files");
    }
    return sources.stream()
        .flatMap(it -> brokenRule(it).map(why -> FileNames.quoted(it.path()) + ": " + why).stream())
        .toList();
  }

  private static Optional<String> brokenRule(Source source) {
    if (source.path().getBytes(UTF_8).length > MAX_PATH_BYTES) {
      return Optional.of("the path is longer than %d bytes".formatted(MAX_PATH_BYTES));
    }
    if (!SourceNames.isSafePath(source.path())) {
      return Optional.of("file names may contain only letters, digits, _ and $");
    }
    return source.bytes().length > MAX_FILE_BYTES
        ? Optional.of("the file is larger than " + (MAX_FILE_BYTES >> 10) + " KB")
        : Optional.empty();
  }

  private String explainMissingFiles() {
    if (uploads.size() == 1 && !uploads.getFirst().contents().refusal().isEmpty()) {
      return "the submission " + uploads.getFirst().contents().refusal();
    }
    Map<String, Fate> fates = fates();
    boolean hasOnlyKitFiles =
        !fates.isEmpty() && Set.of(Fate.KIT_FILE, Fate.EDITED_KIT_FILE).containsAll(fates.values());
    List<String> expected = labPackages.stream().map(name -> name + "/NAME.java").toList();
    List<String> sentences = new ArrayList<>(ledger.notes(List.of(), fates));
    sentences.addFirst(
        hasOnlyKitFiles
            ? "the submission contains only the kit's own files"
            : "the submission contains no file named " + joinWithOr(expected));
    return String.join("; ", sentences);
  }

  private static String joinWithOr(List<String> words) {
    String others = String.join(", ", words.subList(0, words.size() - 1));
    return (others.isEmpty() ? "" : others + " or ") + words.getLast();
  }
}
