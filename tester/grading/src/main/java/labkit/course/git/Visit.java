package labkit.course.git;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.course.git.GitProcess.FailedException;
import labkit.course.git.RepositoryRoster.Student;
import labkit.course.git.Sighting.Commit;
import labkit.course.uploads.StoredUpload;
import labkit.grader.Signals;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Facts;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.submissions.UploadContents;

/** One look at one student's repository, which ends in a {@link Sighting}. Not thread-safe. */
final class Visit {

  private final Collector collector;
  private final String id;
  private final Path row;
  private final String recordedUrl;
  private final String url;
  private final Path base;

  private long startMillis;
  private long endMillis;
  private Optional<String> tip = Optional.empty();
  private String failure = "";

  /** {@code base} is the folder that a relative path starts from. */
  Visit(Collector collector, Student student, Path base) throws IOException {
    this.collector = collector;
    this.base = base;
    id = student.id();
    row = collector.results().submissionFolder(id);
    recordedUrl = new Entries(row, collector.plan()).value(CommitChoice.REPOSITORY);
    // Only the roster has the credentials.
    boolean isInRoster = recordedUrl.equals(student.entries().get(CommitChoice.REPOSITORY));
    url = isInRoster ? student.url() : recordedUrl;
  }

  String id() {
    return id;
  }

  Optional<String> failure() {
    return Optional.of(failure).filter(why -> !why.isEmpty());
  }

  private Repository open() throws IOException {
    if (url.isEmpty()) {
      throw new FailedException("the roster names none");
    } else if (Signals.isShuttingDown()) {
      throw new FailedException("the command was interrupted");
    }
    return new Repository(url, base, collector.scratch(), collector.limits());
  }

  /** Finds the newest commit. */
  void look() throws IOException {
    startMillis = System.currentTimeMillis();
    try (Repository repository = open()) {
      tip = repository.tip();
    } catch (FailedException e) {
      fail(e);
    }
    endMillis = System.currentTimeMillis();
  }

  /** Fetches whatever the row lacks about that commit, and records the sighting. */
  void fetch() throws IOException {
    List<Commit> history = List.of();
    if (failure.isEmpty() && tip.isPresent()) {
      try (Repository repository = open()) {
        Optional<List<Commit>> known =
            new CommitChoice(row, collector.plan()).knownHistory(tip.get());
        history = known.isPresent() ? known.get() : repository.history(tip.get());
        addSnapshots(repository, sightingOf(history));
      } catch (FailedException | BrokenFileException e) {
        fail(e);
      }
    }
    if (!Signals.isShuttingDown()) {
      new Facts(row).add(Sighting.KIND, sightingOf(failure.isEmpty() ? history : List.of()));
    }
  }

  private void addSnapshots(Repository repository, Sighting sighting) throws IOException {
    Facts facts = new Facts(row);
    for (String wanted :
        new CommitChoice(row, collector.plan(), List.of(sighting)).missingSnapshots()) {
      Optional<Commit> commit = repository.find(wanted);
      if (commit.isPresent()) {
        UploadContents files = repository.read(commit.get(), collector.labPackages());
        facts.add(Snapshot.KIND, new Snapshot(commit.get(), StoredUpload.attach(files, facts)));
      }
    }
  }

  private Sighting sightingOf(List<Commit> history) {
    return new Sighting(recordedUrl, startMillis, endMillis, history, failure);
  }

  private void fail(IOException e) {
    String reason = String.valueOf(e.getMessage());
    failure = url.isEmpty() ? reason : reason.replace(url, recordedUrl);
  }
}
