book: { seat: 12A, booking: booking-1 }
bookingOf: { seat: 12A }
cancel: { seat: 12A, booking: booking-1 }
