finish: { video: video-1, size: 480p }
sizesOf: { video: video-1 }
