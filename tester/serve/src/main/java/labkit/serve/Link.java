package labkit.serve;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import org.apache.commons.io.IOUtils;

/**
 * A TCP connection between two replicas, which carries one call at a time.
 *
 * <p>Threading: one thread at a time, but any thread may close it.
 */
final class Link implements Closeable {

  /** "RAFTLAB2" in ASCII. No HTTP request starts like this, so a web page cannot send RPCs. */
  private static final long MAGIC = 0x5241_4654_4c41_4232L;

  private static final int MAX_MESSAGE_BYTES = 256 << 20;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  Link(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /** Tells the receiver who we take it for. This goes out with the first request. */
  void greet(String networkId, int receiver) throws IOException {
    out.writeLong(MAGIC);
    out.writeUTF(networkId);
    out.writeInt(receiver);
  }

  /** Whether the caller is a replica of our cluster, and means to reach this replica. */
  boolean readGreeting(String networkId, int me) throws IOException {
    return in.readLong() == MAGIC && in.readUTF().equals(networkId) && in.readInt() == me;
  }

  void sendRequest(String method, byte[] request) throws IOException {
    out.writeUTF(method);
    send(request);
  }

  String readMethod() throws IOException {
    return in.readUTF();
  }

  void send(byte[] message) throws IOException {
    out.writeInt(message.length);
    out.write(message);
    out.flush();
  }

  byte[] readMessage() throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_MESSAGE_BYTES) {
      throw new IOException("a message of " + length + " bytes");
    }
    // Allocates only as bytes arrive: after a pause, many abandoned requests come in at once.
    byte[] message = in.readNBytes(length);
    if (message.length < length) {
      throw new EOFException();
    }
    return message;
  }

  /** Closes the connection, which also ends a blocked read or write. */
  @Override
  public void close() {
    IOUtils.closeQuietly(socket);
  }
}
