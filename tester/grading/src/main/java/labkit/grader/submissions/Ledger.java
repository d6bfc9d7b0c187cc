package labkit.grader.submissions;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import labkit.events.Plurals;
import labkit.grader.submissions.UploadHistory.Arrival;
import org.apache.commons.lang3.StringUtils;

/**
 * Accounts for every source file in a student's uploads. The notes are derived from the files'
 * fates, so no file can be left out of grading without one.
 */
public record Ledger(List<Arrival> uploads) {

  private static final int MAX_LISTED = 8;

  /** Every file's fate, by its label. */
  Map<String, Fate> fates(List<Version> versions, Function<Version, Fate> fateOf) {
    Map<String, Fate> fates = new TreeMap<>();
    for (Arrival upload : uploads) {
      upload
          .contents()
          .skipped()
          .forEach((location, fate) -> fates.put(label(upload, location), fate));
    }
    versions.forEach(version -> fates.put(label(version), fateOf.apply(version)));
    return fates;
  }

  /**
   * Says where the graded files came from if that is not obvious, and why the rest do not count.
   */
  List<String> notes(Collection<Version> graded, Map<String, Fate> fates) {
    List<String> notes = new ArrayList<>();
    if (graded.stream().anyMatch(version -> version.arrival().contents().timing().late())) {
      notes.add(Submission.LATE_NOTE);
    }
    List<String> sources = graded.stream().map(this::containerLabel).distinct().sorted().toList();
    boolean areAllLoose = graded.stream().allMatch(version -> version.source().loose());
    if (fates.containsValue(Fate.REPLACED) || (sources.size() > 1 && !areAllLoose)) {
      notes.add("the graded files come from " + list(sources));
    }
    List<String> moved =
        graded.stream()
            .filter(version -> !("/" + version.source().location()).endsWith("/" + version.path()))
            .map(version -> version.source().location() + " as " + version.path())
            .toList();
    if (!moved.isEmpty()) {
      notes.add("placed these files by their package and class declarations: " + list(moved));
    }
    notes.addAll(problems(graded));
    fates.entrySet().stream()
        .collect(
            groupingBy(Map.Entry::getValue, TreeMap::new, mapping(Map.Entry::getKey, toList())))
        .forEach(
            (fate, files) -> fate.note().ifPresent(why -> notes.add(why + ": " + list(files))));
    return notes;
  }

  /**
   * A sentence for each upload, or part of one, that could not be used and has not been replaced.
   */
  private List<String> problems(Collection<Version> graded) {
    List<String> problems = new ArrayList<>();
    for (Arrival upload : uploads) {
      if (!graded.isEmpty() && graded.stream().allMatch(it -> it.arrival().isLaterThan(upload))) {
        continue;
      }
      UploadContents contents = upload.contents();
      boolean isEmpty =
          contents.sources().isEmpty()
              && contents.skipped().isEmpty()
              && contents.problems().isEmpty();
      if (!contents.refusal().isEmpty()) {
        problems.add("ignored %s, because it %s".formatted(label(upload), contents.refusal()));
      } else if (isEmpty && uploads.size() > 1) {
        problems.add("ignored %s, because it has no Java files".formatted(label(upload)));
      }
      problems.addAll(contents.problems());
    }
    return problems;
  }

  // ---- Labels, which name the upload and the batch only if there are several

  public String label(Version version) {
    return label(version.arrival(), version.source().location());
  }

  public String label(Arrival upload, String location) {
    if (uploads.size() == 1) {
      return location;
    }
    String name = upload.contents().name();
    boolean isUploadItself = name.endsWith(location);
    return isUploadItself ? label(upload) : label(upload) + "/" + location;
  }

  public String label(Arrival upload) {
    String name = upload.contents().name();
    boolean hasSeveralBatches = uploads.stream().anyMatch(it -> !it.batch().equals(upload.batch()));
    return hasSeveralBatches ? batchLabel(upload) + "/" + name : name;
  }

  /** Students see these labels, so they omit the instructor's folders if that is unambiguous. */
  private String batchLabel(Arrival upload) {
    String name = FileNames.lastPart(upload.batch());
    boolean isAmbiguous =
        uploads.stream()
            .map(Arrival::batch)
            .anyMatch(other -> !other.equals(upload.batch()) && other.endsWith("/" + name));
    return isAmbiguous ? upload.batch() : name;
  }

  public String containerLabel(Version version) {
    String archive = StringUtils.chop(version.source().archive());
    return archive.isEmpty() ? label(version.arrival()) : label(version.arrival(), archive);
  }

  public static String list(List<String> names) {
    return Plurals.abbreviate(names, MAX_LISTED);
  }
}
