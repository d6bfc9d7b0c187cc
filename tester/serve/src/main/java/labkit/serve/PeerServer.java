package labkit.serve;

import java.io.IOException;
import java.net.Socket;

/** Receives other replicas' RPCs. */
record PeerServer(String networkId, int me, Handlers handlers, Disk disk)
    implements Listener.Protocol {

  /** Ends when the connection is closed. Closing it tells the caller that there is no reply. */
  @Override
  public void serve(Socket socket) throws IOException {
    Link link = new Link(socket);
    socket.setSoTimeout((int) PeerClient.CALL_TIMEOUT.toMillis());
    if (!link.readGreeting(networkId, me)) {
      return;
    }
    socket.setSoTimeout(0);
    while (true) {
      byte[] reply = handlers.call(link.readMethod(), link.readMessage());
      if (reply == null) {
        return;
      }
      Thread.interrupted(); // a flag that the handler left set would close the socket
      disk.sync();
      link.send(reply);
    }
  }
}
