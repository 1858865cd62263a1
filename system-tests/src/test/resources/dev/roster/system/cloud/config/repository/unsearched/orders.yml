from: nowhere
