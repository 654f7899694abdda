TestHost.Serve();
