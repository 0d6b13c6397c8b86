report: { driver: bob, x: 5000, y: 5000 }
request: { ride: ride-1, rider: ada, x: 5100, y: 5000 }
accept: { ride: ride-1, driver: bob }
end: { ride: ride-1, rider: ada }
