package labkit.grader.student;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import labkit.engine.Outcome;
import labkit.engine.Runner;
import labkit.grader.GradedRequest;
import labkit.grader.RunStore;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.Search;
import labkit.workers.Worker;

/** Makes a student's runs. An exploration first gets a preview: only its likeliest scenarios. */
record PreviewingStore(
    RunCache cache,
    LikeliestFirst order,
    StatusLine status,
    WorkShare work,
    LiveReport live,
    BiConsumer<String, List<String>> onSlowRun)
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
  public Optional<StoredRun> runAndAdd(GradedRequest whole, Runner runner) throws IOException {
    String test = whole.key().test();
    Optional<Search> preview = order.previewOf(test);
    GradedRequest request = preview.map(whole::searching).orElse(whole);
    work.onRunStarted(test, preview.isPresent() ? () -> 0 : runner::shareDone);
    Worker.Listener listener =
        new Worker.Listener() {
          @Override
          public void slowRun(Worker.SlowRun slow) {
            onSlowRun.accept(test, slow.note());
          }
        };
    Outcome outcome =
        status.whileDoing(
            () -> runner.activity().orElse(test), () -> runner.run(request.request(), listener));
    StoredRun run = request.converter().convert(outcome);
    work.onRunEnded(test);
    if (preview.isPresent() && !run.hasFailed()) {
      order.onPreviewPassed(test);
      return Optional.empty();
    }
    cache.add(run, outcome, request.task().search().scope());
    live.reportIfCostly(run);
    return Optional.of(run);
  }
}
