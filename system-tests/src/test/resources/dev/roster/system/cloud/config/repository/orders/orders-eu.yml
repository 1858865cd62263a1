from: folder-eu
