package labkit.processes;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import labkit.usercode.ClassList;
import labrpc.json.Json;
import raft.ApplyChannel;
import raft.Persister;

/**
 * Loads classes while a node (a server's or clerk's process) is idle, so that its server starts
 * faster. Runs none of the code under test.
 */
final class ClassPreloader {

  /** The system property that turns preloading off, for a machine with no idle cores. */
  static final String OFF_PROPERTY = "nodes.lazy";

  private ClassPreloader() {}

  static void run() {
    if (Boolean.getBoolean(OFF_PROPERTY)) {
      return;
    }
    // These calls have no effect except to initialize the kit's classes.
    Thread.ofVirtual().start(new Persister()::readRaftState);
    new ApplyChannel().close();
    Json.register();
    Values.warmUp();
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::isDirectory)
        .forEach(ClassPreloader::loadFolder);
  }

  private static void loadFolder(Path folder) {
    try {
      ClassList.namesIn(folder).stream()
          .filter(name -> !name.contains("Test"))
          .forEach(name -> loadClass(name.replace(File.separatorChar, '.')));
    } catch (IOException _) {
      // The classes will be loaded on demand instead.
    }
  }

  private static void loadClass(String className) {
    try {
      Class<?> loaded = Class.forName(className, false, ClassPreloader.class.getClassLoader());
      Object _ = loaded.getDeclaredMethods(); // also loads the parameter types
      Object _ = loaded.getDeclaredConstructors();
    } catch (ClassNotFoundException | LinkageError _) {
      // The error will recur when the class is used.
    }
  }
}
