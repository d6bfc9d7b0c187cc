package labkit.labs.mr.wordcount;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.environment.FileStore;
import labkit.cluster.environment.FilesOnDisk;
import labkit.cluster.environment.OperationRecorder.Running;
import labkit.labs.mr.wordcount.LocalFolder.Progress;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Service;
import mr.AbstractMrTest;
import mr.JobCoordinator;
import mr.JobWorker;
import mr.SharedFolder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import raft.Persister;

/**
 * Uses your solution to count the words in a folder of text files, with each worker in its own
 * process, and checks the result against a sequential count: {@code make FOLDER=~/books mr}.
 */
@LabTest(limitSeconds = 24 * 3600)
class FolderJob extends AbstractMrTest {

  private static final int REDUCE_TASKS = 10;
  private static final int MAX_SHOWN = 10;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
  private static final Path TARGET = Path.of("target");

  /**
   * The job's input.
   *
   * @param folder the shared folder
   * @param pieces the names of the input files in that folder
   */
  record Input(String folder, List<String> pieces) {}

  /**
   * Creates a worker in its own process, which runs the application and accesses the files itself.
   */
  interface Workers {
    JobWorker make(ClientEnd coordinator, Input input, Progress progress);
  }

  Workers workers() {
    return (coordinator, input, progress) -> {
      SharedFolder folder = new LocalFolder(Path.of(input.folder()), input.pieces(), progress);
      return worker().make(coordinator, new WordCount(), folder);
    };
  }

  @Test
  void CountWords() throws InterruptedException {
    Path folder = Path.of(System.getProperty("lab.folder"));
    try {
      if (Workspace.overlaps(TARGET, folder)) {
        throw CheckFailedError.fatal(
            "the job writes its own files to %s; choose another folder", folder);
      }
      try (Workspace workspace = Workspace.claim(TARGET)) {
        countWords(folder, workspace);
      }
    } catch (IOException | UncheckedIOException e) {
      throw CheckFailedError.fatal(
          "cannot count the words in %s: %s", folder, e.getCause() == null ? e : e.getCause());
    }
  }

  private void countWords(Path folder, Workspace workspace)
      throws IOException, InterruptedException {
    FilesOnDisk shared = new FilesOnDisk(workspace.shared());
    InputNotes notes = new InputNotes();
    WordTotals expected = new WordTotals(REDUCE_TASKS);
    // The job reads copies, so a file that changes during the run cannot fail a correct solution.
    TextPieces.split(
        TextFiles.below(folder, TARGET, notes),
        notes,
        (name, text) -> {
          try (FileStore.Output piece = shared.create(name)) {
            piece.append(text);
          }
          expected.add(text);
        });
    Input input = new Input(workspace.shared().toAbsolutePath().toString(), shared.names());
    if (input.pieces().isEmpty()) {
      throw CheckFailedError.fatal(
          "found no text files in %s\n%s", folder, String.join("\n", notes.lines()));
    }
    long bytes = 0;
    for (String piece : input.pieces()) {
      bytes += Files.size(workspace.shared().resolve(piece));
    }
    int workers = Math.max(2, Runtime.getRuntime().availableProcessors());
    Job job = new Job(this, input, workers);
    job.cluster.begin(
        "%d workers count the words in %,.1f MB of text, split into %d pieces"
            .formatted(workers, bytes / 1e6, input.pieces().size()));
    notes.lines().forEach(note -> job.cluster.log("%s", note));
    job.run();
    expected.check(shared);
    show(job.cluster, expected.byFrequency(), workspace.result());
    job.cluster.end();
  }

  /** The job's processes, and the progress that the workers have reported. */
  private static final class Job {

    private final Input input;
    private final int size;
    private final JobCoordinator.Factory coordinators;
    private final Workers workers;
    private final Cluster cluster;
    private final Map<Integer, Row> rows = new ConcurrentHashMap<>();
    private final AtomicInteger mapped = new AtomicInteger();
    private final AtomicInteger reduced = new AtomicInteger();

    private Job(FolderJob solution, Input input, int size) {
      this.input = input;
      this.size = size;
      coordinators =
          ServerPrograms.servers(JobCoordinator.Factory.class, solution.coordinator(), size + 1);
      workers = ServerPrograms.servers(Workers.class, solution.workers(), size + 1);
      cluster = new Cluster(size + 1, Net.RELIABLE, this::start);
      cluster.watchRequests(
          request -> Optional.ofNullable(rows.get(request.from().number())).ifPresent(Row::ends));
    }

    private Replica start(List<ClientEnd> ends, int me, Persister disk) {
      if (me > 0) {
        return Replica.of().running(workers.make(ends.getFirst(), input, new Row(me))::run);
      }
      JobCoordinator coordinator = coordinators.make(input.pieces(), REDUCE_TASKS);
      return new Replica(List.of(Service.of("Coordinator", coordinator)), () -> {})
          .running(() -> {
            while (!coordinator.isDone()) {
              Thread.sleep(POLL_INTERVAL);
            }
          });
    }

    private void run() throws InterruptedException {
      cluster.log("starting the processes");
      IntStream.rangeClosed(0, size).forEach(cluster.servers()::start);
      int running = size;
      while (true) {
        Optional<Integer> ended =
            cluster.servers().awaitProgramEnd(PROGRESS_INTERVAL).map(end -> end.server());
        if (ended.filter(server -> server == 0).isPresent()) {
          return;
        }
        if (ended.isPresent()) {
          running--;
        } else if (running == 0) {
          throw CheckFailedError.fatal(
              "all workers have exited, but isDone() is false: %d of %d pieces are"
                  + " mapped, and %d of %d reduce tasks are done",
              mapped.get(), input.pieces().size(), reduced.get(), REDUCE_TASKS);
        }
        cluster.log(
            "%d of %d pieces mapped, %d of %d reduce tasks done",
            mapped.get(), input.pieces().size(), reduced.get(), REDUCE_TASKS);
      }
    }

    /** A worker's lane on the timeline. A task ends when the worker sends its next request. */
    private final class Row implements Progress {

      private final int worker;
      private final AtomicReference<@Nullable Running> task = new AtomicReference<>();

      private Row(int worker) {
        this.worker = worker;
        rows.put(worker, this);
      }

      private void ends() {
        Running last = task.getAndSet(null);
        if (last != null) {
          last.done("done");
        }
      }

      @Override
      public void maps(String piece) {
        mapped.incrementAndGet();
        ends();
        task.set(cluster.operations().callMap(worker, piece));
      }

      @Override
      public void reduces() {
        ends();
        task.set(cluster.operations().call(worker, "reduce"));
      }

      @Override
      public void onReduced() {
        reduced.incrementAndGet();
      }
    }
  }

  /** Writes all words to a file, and prints the most frequent ones. */
  private static void show(Cluster cluster, List<Map.Entry<String, Long>> words, Path result)
      throws IOException {
    try (Writer out = Files.newBufferedWriter(result)) {
      for (Map.Entry<String, Long> word : words) {
        out.write(word.getValue() + " " + word.getKey() + "\n");
      }
    }
    cluster.log("the output matches a sequential count");
    cluster.log(
        "%,d words, %,d of them distinct: %s",
        words.stream().mapToLong(Map.Entry::getValue).sum(), words.size(), result);
    words.stream()
        .limit(MAX_SHOWN)
        .forEach(
            word -> cluster.log("%,12d %s", word.getValue(), InputNotes.shorten(word.getKey())));
  }
}
