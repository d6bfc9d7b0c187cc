package labkit.command;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.ProcessTree;
import labkit.ProjectLayout;
import labkit.files.CacheFolder;
import labkit.files.FileTree;
import labkit.simulator.rewriting.RewrittenClassCache;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;

/**
 * Records the {@link JvmCaches} after a command has returned. Deleting a folder fails if a file
 * appears in it meanwhile, so this process never creates one in the project. It records in a
 * temporary copy, and fills empty files that the command has left for it in the recording folder.
 * The next command moves them into place.
 */
record BackgroundRecording(ProjectLayout project) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** It is empty until all caches have been delivered. */
  private static final String DONE = "done";

  /** The argument identifies the command that holds the recording lock. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    new BackgroundRecording(ProjectLayout.CURRENT)
        .record(arguments[0], JvmCaches.recordingCommand());
  }

  /** Call this with the recording lock held. Returns the command that does the rest. */
  List<String> prepare() throws IOException {
    for (Path cache : caches()) {
      Files.createFile(slotOf(cache));
    }
    Files.createFile(folder().resolve(DONE));
    List<String> command =
        Jvm.command(
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"),
            Jvm.classPath(KitJar.classPath()),
            BackgroundRecording.class);
    command.add(Files.readString(new JvmCaches(project).lockOwnerFile()));
    return command;
  }

  /**
   * Runs the command in a copy of the project, and delivers its caches. It gives up once the lock
   * is gone. After a failure the lock stays until it is stale, which delays the next attempt.
   */
  void record(String lockOwner, List<String> command) throws IOException, InterruptedException {
    Path copy = Files.createTempDirectory("raft-labs-caches-");
    Runnable cleanUp = () -> CacheFolder.discard(copy);
    try {
      copyInputsTo(copy);
      Process recorder = new ProcessBuilder(command).directory(copy.toFile()).inheritIO().start();
      cleanUp =
          () -> {
            ProcessTree.kill(recorder.toHandle());
            recorder.onExit().join();
            CacheFolder.discard(copy);
          };
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(cleanUp));
      while (!recorder.waitFor(POLL_INTERVAL) && isStillWanted(lockOwner, copy)) {
        Files.setLastModifiedTime(folder(), FileTime.from(Instant.now())); // renews the lock
      }
      if (isStillWanted(lockOwner, copy)) {
        deliverFrom(copy);
      } else if (holdsLock(lockOwner)) {
        CacheFolder.discard(folder()); // so that the next command records the new kit's caches
      }
    } finally {
      cleanUp.run();
    }
  }

  /** The jars keep their modification times, by which a JVM recognizes its cache. */
  private void copyInputsTo(Path copy) throws IOException {
    ProjectLayout relative = ProjectLayout.CURRENT;
    for (Path input :
        List.of(
            relative.buildFile(""),
            relative.lib(),
            relative.mainSources(),
            relative.testSources(),
            relative.target().resolve("kit.jar"),
            relative.target().resolve("hooks.jar"))) {
      if (Files.exists(project.root().resolve(input))) {
        FileTree.copy(
            project.root().resolve(input).toRealPath(), copy.resolve(input), COPY_ATTRIBUTES);
      }
    }
  }

  private boolean holdsLock(String lockOwner) {
    return CacheFolder.read(new JvmCaches(project).lockOwnerFile()).equals(Optional.of(lockOwner));
  }

  /** A {@code git pull} may have replaced the kit, and a JVM would load the old one's classes. */
  private boolean isStillWanted(String lockOwner, Path copy) {
    return holdsLock(lockOwner)
        && project.root().resolve(KitJar.path()).toFile().lastModified()
            == copy.resolve(KitJar.path()).toFile().lastModified();
  }

  private void deliverFrom(Path copy) throws IOException {
    for (Path cache : caches()) {
      try (OutputStream slot = Files.newOutputStream(slotOf(cache), WRITE)) {
        Files.copy(copy.resolve(cache), slot);
      }
    }
    Files.writeString(folder().resolve(DONE), DONE, WRITE);
  }

  /** Moves the caches of a finished recording into place, if there is one. */
  void installIfDone() {
    if (folder().resolve(DONE).toFile().length() == 0) {
      return;
    }
    try {
      Files.delete(folder().resolve(DONE)); // only one of several commands gets past this
      for (Path cache : caches()) {
        Files.move(slotOf(cache), project.root().resolve(cache), REPLACE_EXISTING);
      }
      FileTree.delete(folder());
    } catch (IOException _) {
      // Runs just start more slowly.
    }
  }

  /** Their paths are relative to a project. */
  private static List<Path> caches() {
    return Stream.concat(
            Stream.of(Cache.values()).map(Cache::file), Stream.of(RewrittenClassCache.CACHE_FILE))
        .toList();
  }

  private Path slotOf(Path cache) {
    return folder().resolve(cache.getFileName());
  }

  private Path folder() {
    return new JvmCaches(project).recordingFolder();
  }
}
