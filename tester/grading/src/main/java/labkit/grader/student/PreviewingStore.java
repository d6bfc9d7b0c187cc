package labkit.grader.student;

import java.io.IOException;
import java.util.Optional;
import labkit.grader.RunRequest;
import labkit.grader.RunStore;
import labkit.grader.SubmissionRunner;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.Search;

/** Makes a student's runs. An exploration first gets a preview: only its likeliest scenarios. */
record PreviewingStore(
    RunCache cache, LikeliestFirst order, StatusLine status, WorkShare work, LiveReport live)
    implements RunStore {

  @Override
  public RunJournal read() throws IOException {
    return cache.read();
  }

  @Override
  public GradingIdentity identityOf(RunKey key) {
    return cache.identityOf(key);
  }

  @Override
  public Optional<StoredRun> runAndAdd(RunRequest whole, SubmissionRunner runner)
      throws IOException {
    String test = whole.key().test();
    Optional<Search> preview = order.previewOf(test);
    RunRequest request = preview.map(whole::searching).orElse(whole);
    work.onRunStarted(test, preview.isPresent() ? () -> 0 : runner::shareDone);
    StoredRun run =
        status.whileDoing(() -> runner.activity().orElse(test), () -> runner.run(request));
    work.onRunEnded(test);
    if (preview.isPresent() && !run.hasFailed()) {
      order.onPreviewPassed(test);
      return Optional.empty();
    }
    cache.add(run, runner, request.task().search().scope());
    live.reportIfCostly(run);
    return Optional.of(run);
  }
}
