package labkit.command;

import java.io.IOException;
import java.util.List;
import labkit.runner.ScriptPlayer;
import labkit.runner.ScriptPlayer.Played;
import labkit.runner.workers.Worker;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import org.jspecify.annotations.Nullable;

/**
 * The solution as it was compiled last, on which scripts run.
 *
 * <p>Threading: any thread may call the methods; scripts run one after another.
 */
final class CurrentSolution {

  /** Guards {@link #player}: a new solution comes between two scripts. */
  private final Object running = new Object();

  private @Nullable ScriptPlayer player;

  // Guarded by this.
  private int version;
  private List<String> problem = List.of("Compiling your solution...");
  private List<Syntax> forms = List.of();

  /**
   * What a script has shown.
   *
   * @param version of the solution: it grows with each change
   */
  record Shown(int version, Played played) {}

  /** The solution has changed and compiles. */
  void change(ScriptPlayer next) {
    synchronized (running) {
      if (player != null) {
        player.close();
      }
      player = next;
    }
    synchronized (this) {
      forms = next.forms();
      change(List.of());
    }
  }

  /** What a line of a script can say; nothing before the solution has been compiled once. */
  synchronized List<Syntax> forms() {
    return forms;
  }

  /** The solution has changed and does not compile. */
  synchronized void change(List<String> why) {
    problem = List.copyOf(why);
    version++;
    notifyAll();
  }

  /** Runs a script on the newest solution. */
  Shown show(ScriptFile script) throws IOException {
    synchronized (running) {
      int now = version();
      List<String> why = problem();
      if (!why.isEmpty() || player == null) {
        return new Shown(now, Played.refused(why));
      }
      try {
        return new Shown(now, player.play(script));
      } catch (Worker.NotStartedException e) {
        return new Shown(now, Played.refused(List.of(String.valueOf(e.getMessage()))));
      }
    }
  }

  private synchronized List<String> problem() {
    return problem;
  }

  private synchronized int version() {
    return version;
  }

  /** Waits until the solution is another than this one, but no longer than so long. */
  synchronized int awaitAnother(int known, long millis) throws InterruptedException {
    long endNanos = System.nanoTime() + millis * 1_000_000;
    for (long left = millis; version == known && left > 0; ) {
      wait(left);
      left = (endNanos - System.nanoTime()) / 1_000_000;
    }
    return version;
  }
}
