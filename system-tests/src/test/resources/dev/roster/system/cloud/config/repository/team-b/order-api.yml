from: team-b
