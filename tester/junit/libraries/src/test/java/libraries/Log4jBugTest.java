package libraries;

import labkit.junit.SimulatedTest;
import org.apache.log4j.AsyncAppender;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.log4j.varia.NullAppender;

class Log4jBugTest {

  @SimulatedTest
  void loggingContinuesAfterTheDispatcherDies() throws InterruptedException {
    Thread test = Thread.currentThread();
    Thread.setDefaultUncaughtExceptionHandler((_, _) -> {}); // the dispatcher is meant to die
    AsyncAppender buffer = new AsyncAppender();
    buffer.setBufferSize(2);
    buffer.addAppender(
        new NullAppender() {
          @Override
          public void doAppend(LoggingEvent event) {
            if (Thread.currentThread() != test) {
              throw new IllegalStateException("the dispatcher dies here");
            }
          }
        });
    Logger.getRootLogger().addAppender(buffer);
    for (int line = 0; line < 6; line++) {
      Logger.getRootLogger().warn(line);
      // Even the fixed version strands a caller that is already blocked when the dispatcher dies.
      Thread.sleep(1000);
    }
  }
}
