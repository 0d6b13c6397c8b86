import './every-day';
import './clock-changes';
import './schedules';
