from: folder
