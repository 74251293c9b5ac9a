sameAsExercise: true
