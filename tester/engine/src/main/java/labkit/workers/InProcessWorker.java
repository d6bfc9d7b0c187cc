package labkit.workers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.locks.LockSupport;

/** Poses as a JVM that runs tests, but uses a thread, so that an IDE's debugger sees the tests. */
public final class InProcessWorker extends Process {

  private final Pipe requests = Pipe.open();
  private final Pipe messages = Pipe.open();

  public InProcessWorker() throws IOException {
    Thread.ofPlatform().daemon().name("worker").start(this::serve);
  }

  private void serve() {
    try {
      WorkerMain.serve(
          Channels.newInputStream(requests.source()),
          Channels.newOutputStream(messages.sink()),
          _ -> parkForever());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Takes the place of exiting, since this JVM has yet to print the worker's last message. */
  private static void parkForever() {
    while (true) {
      LockSupport.park();
    }
  }

  @Override
  public OutputStream getOutputStream() {
    return Channels.newOutputStream(requests.sink());
  }

  @Override
  public InputStream getInputStream() {
    return Channels.newInputStream(messages.source());
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public int waitFor() {
    throw new IllegalStateException("this process cannot wait for its own end");
  }

  @Override
  public int exitValue() {
    throw new IllegalThreadStateException("it runs");
  }

  @Override
  public void destroy() {
    // The worker is a daemon thread, so it ends with this JVM.
  }
}
