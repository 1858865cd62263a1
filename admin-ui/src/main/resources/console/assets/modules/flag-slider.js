// Adds a slider to a flag's percentage. The number field is what the form sends, so it also works without script.
const slider = document.getElementById('slider');
const percent = document.getElementById('percent');

if (slider instanceof HTMLInputElement && percent instanceof HTMLInputElement) {
  const moveSlider = () => { slider.value = percent.value || '0'; };
  slider.addEventListener('input', () => { percent.value = slider.value; });
  percent.addEventListener('input', moveSlider);
  moveSlider();
  slider.hidden = false;
}

export {};
